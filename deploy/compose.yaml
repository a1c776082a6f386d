# One node, with its data in a volume. Load the image first: docs/operate/install.md.
name: throng

services:
  throng:
    image: localhost/throng:0.1.0
    restart: unless-stopped
    # For a public server, set its name here, and replace 127.0.0.1:4400 with 443.
    # environment: { THRONG_DOMAIN: chat.example.org }
    ports:
      - 127.0.0.1:4400:4400/tcp
      - 127.0.0.1:4400:4400/udp
    volumes:
      - data:/var/lib/throng
      # Your own throng.toml, with listen = "0.0.0.0:4400", and certificates. User 65532 must be able to read them.
      # - ./settings:/etc/throng:ro
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # Leaves the node time to move its clients.
    stop_grace_period: 60s
    healthcheck:
      test: [CMD, throng, status]
      interval: 10s
      start_period: 60s

volumes:
  data:
