// Generated from /v1/openapi.json by `npm run openapi`. Do not edit.

export type Login = Tokens & {
  device: string;
  profile: Profile;
  recovery_codes?: string[] | null;
};
export type ServerRole = "member" | "moderator" | "admin";

export interface Schemas {
  Confirmation?: Confirmation;
  Credentials?: Credentials;
  Devices?: Devices;
  IceConfiguration?: IceConfiguration;
  Login?: Login;
  NewAccount?: NewAccount;
  PasswordChange?: PasswordChange;
  People?: People;
  Problem?: Problem;
  ProfileChange?: ProfileChange;
  Profiles?: Profiles;
  PushKey?: PushKey;
  Refresh?: Refresh;
  UserSettings?: UserSettings;
  UserSettingsChange?: UserSettingsChange;
}
export interface Confirmation {
  password?: string;
}
export interface Credentials {
  device_name?: string | null;
  name: string;
  otp?: string | null;
  otp_setup?: OtpSetup | null;
  password: string;
}
export interface OtpSetup {
  code: string;
  secret: string;
}
export interface Devices {
  devices: Device[];
}
export interface Device {
  id: string;
  is_current: boolean;
  name?: string | null;
  refreshed: number;
}
export interface IceConfiguration {
  expires_in: number;
  ice_servers: IceServer[];
  relay_only: boolean;
}
export interface IceServer {
  credential?: string | null;
  urls: string[];
  username?: string | null;
}
export interface Tokens {
  access_token: string;
  discovery: Discovered;
  expires_in: number;
  refresh_token: string;
}
export interface Discovered {
  gateways: Gateway[];
  ticket?: string;
  ttl_s: number;
}
export interface Gateway {
  endpoints: string[];
  region: string;
  webtransport?: WebTransport;
  zone: string;
}
export interface WebTransport {
  certificate_hashes: string[];
  url: string;
}
export interface Profile {
  bot?: boolean | null;
  disabled?: boolean | null;
  display_name: string;
  findable?: boolean | null;
  guest?: boolean | null;
  guest_until?: number | null;
  id: string;
  link_previews?: boolean | null;
  may_rename?: boolean | null;
  meeting_url?: string | null;
  name: string;
  oidc?: boolean | null;
  owner?: string | null;
  photo?: string | null;
  role?: ServerRole | null;
  status?: string | null;
}
export interface NewAccount {
  device_name?: string | null;
  display_name?: string | null;
  invitation?: string | null;
  name: string;
  otp_setup?: OtpSetup | null;
  password: string;
}
export interface PasswordChange {
  end_programs?: boolean;
  new_password: string;
  password: string;
}
export interface People {
  ids: string[];
  users: Profile[];
}
export interface Problem {
  code:
    | "normal"
    | "going_away"
    | "protocol"
    | "bad_utf8"
    | "frame_too_large"
    | "version"
    | "handshake_timeout"
    | "heartbeat_timeout"
    | "overloaded"
    | "internal"
    | "slow_consumer"
    | "replaced"
    | "auth_required"
    | "token_invalid"
    | "token_expired"
    | "already_authenticated"
    | "ticket_required"
    | "unavailable"
    | "busy"
    | "rate_limited"
    | "out_of_order"
    | "body_too_large"
    | "unsupported"
    | "not_found"
    | "conflict"
    | "unknown_outcome"
    | "too_many_inflight"
    | "limit"
    | "stale_epoch"
    | "forbidden"
    | "no_target"
    | "unchanged"
    | "stale_keys"
    | "history_unreadable"
    | "unknown"
    | "otp_required"
    | "otp_setup_required";
  detail: string;
  limit?: string | null;
  retry_after_ms?: number | null;
  rule: "give up" | "reauthenticate" | "resume" | "retry";
  status: number;
  title: string;
}
export interface ProfileChange {
  display_name?: string | null;
  findable?: boolean | null;
  name?: string | null;
  status?: string | null;
}
export interface Profiles {
  complete?: boolean | null;
  next?: string | null;
  users: Profile[];
}
export interface PushKey {
  public_key: string;
}
export interface Refresh {
  refresh_token: string;
  request_id?: string | null;
}
export interface UserSettings {
  app: {
    [k: string]: unknown;
  };
  off_hours?: boolean | null;
  quiet_until: number;
  read_receipts: boolean;
  working_hours?: WorkingHours | null;
}
export interface WorkingHours {
  days: number[];
  from: number;
  until: number;
  utc_offset: number;
}
export interface UserSettingsChange {
  app?: {
    [k: string]: unknown;
  };
  quiet_until?: number | null;
  read_receipts?: boolean | null;
  working_hours?: WorkingHours | null;
}
