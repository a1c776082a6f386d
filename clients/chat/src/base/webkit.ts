/** How notifications differ in Safari, and in every browser on an iPhone. */

/** Chromium also calls itself AppleWebKit. Workers have no `navigator.vendor`. */
export const isWebKit = (): boolean => /^(?!.*Chrome\/).*AppleWebKit/.test(navigator.userAgent);

/** The notifications on the screen that have this tag. Some versions of iOS get the filter of the method wrong. */
export async function tagged(worker: ServiceWorkerRegistration, tag: string): Promise<Notification[]> {
  const all = await worker.getNotifications().catch(() => []);
  return all.filter((notification) => notification.tag === tag);
}

/** Shows a notification in place of those with its tag, which iOS would keep. */
export async function replace(
  worker: ServiceWorkerRegistration,
  title: string,
  options: NotificationOptions & { tag: string },
): Promise<void> {
  if (isWebKit()) for (const earlier of await tagged(worker, options.tag)) earlier.close();
  await worker.showNotification(title, options);
}
