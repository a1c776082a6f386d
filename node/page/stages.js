/** The stages of a message. `docs/operate/latency.md` defines them. */

/** In their order, which is also the order of the times in a sample. `place` is the role that measures the stage. */
export const STAGES = [
  ["decode", "Read and decode", "gateway"],
  ["link", "Link", "gateway"],
  ["router_queue", "Router queue", "router"],
  ["propose", "Propose", "router"],
  ["local_sync", "Local sync", "router"],
  ["quorum", "Quorum", "router"],
  ["apply", "Apply", "router"],
  ["fan_out", "Fan-out", "router"],
  ["gateway_queue", "Gateway queue", "gateway"],
  ["socket_write", "Socket write", "gateway"],
].map(([key, name, place], index) => ({
  key,
  name,
  place,
  metric: `throng_stage_seconds{stage="${key}"}`,
  of: (sample) => sample.ms[index],
}));

/** The sum of the stages. */
export const MESSAGE = {
  key: "message",
  name: "Whole message",
  metric: "throng_message_seconds",
  of: (sample) => sample.ms.reduce((sum, ms) => sum + ms, 0),
};

export const stageOf = (key) => STAGES.find((stage) => stage.key === key) ?? MESSAGE;
