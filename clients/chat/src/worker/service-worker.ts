/** Runs without any page: it starts the app offline, and shows the notifications that arrive as push messages. */

import "./notifications.ts";
import "./subscription.ts";
import { deleteOldBuilds, install, serve } from "./shell.ts";

declare const self: ServiceWorkerGlobalScope;

self.addEventListener("install", (event) => event.waitUntil(install().then(() => self.skipWaiting())));
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim().then(deleteOldBuilds)));
self.addEventListener("fetch", serve);
