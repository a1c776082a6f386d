import type { Profile, UserSettings } from "../api.js";
import type * as Http from "../openapi.js";

// The server leaves fields out, and never sends null.
export function profileOf(json: Http.Profile): Profile {
  const camel = (name: string) => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  const { id, name, display_name: displayName } = json;
  const fields = Object.entries(json).map(([key, value]) => [camel(key), value]);
  return { id, name, displayName, ...Object.fromEntries(fields) };
}

export function userSettingsOf(json: Http.UserSettings): UserSettings {
  const settings = { readReceipts: json.read_receipts, quietUntil: json.quiet_until, app: json.app };
  if (!json.working_hours) return settings;
  const { utc_offset: utcOffset, ...hours } = json.working_hours;
  return { ...settings, workingHours: { ...hours, utcOffset }, isOffHours: !!json.off_hours };
}

export function settingsChangeOf(changes: Partial<UserSettings>): Http.UserSettingsChange {
  const { readReceipts, quietUntil, workingHours: hours, app } = changes;
  const times = hours && { days: [...hours.days], from: hours.from, until: hours.until, utc_offset: hours.utcOffset };
  return { read_receipts: readReceipts, quiet_until: quietUntil, working_hours: times, app };
}
