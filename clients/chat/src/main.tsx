/** The chat app. It uses the public SDK alone, so it is also an example of how to use it. */

import { Accounts } from "@throng/client";
import { workerLogins } from "@throng/client/worker";
import { render } from "preact";
import { App } from "./app/app.tsx";
import { SERVER } from "./base/server.ts";
import { applyTheme } from "./base/theme.ts";
import { deviceName } from "./model/device.ts";
import { isLongClock } from "./model/time.ts";
import { provideMore } from "./ui/later.tsx";

provideMore(() => import("./app/more.ts"));
applyTheme();
document.documentElement.classList.toggle("long-clock", isLongClock);
const accounts = new Accounts({ url: SERVER, deviceName: deviceName(navigator.userAgent), store: workerLogins() });
render(<App accounts={accounts} />, document.body);
