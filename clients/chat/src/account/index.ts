/** Links and single sign-on, a person's own data, and reports. The first screen needs none of them. */

export { AdminItem } from "./admin-item.tsx";
export { Entrance } from "./entrance.tsx";
export { ProviderButton } from "./provider.tsx";
export { Report } from "./report.tsx";
export { NewRecoveryCodes, SecondStep } from "./second-factor.tsx";
