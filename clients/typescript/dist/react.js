import {
  UNUSED_MS
} from "./chunks/P4MNVE7P.js";
import {
  mistake
} from "./chunks/JNFHIPCI.js";

// src/react.ts
import {
  createContext,
  createElement,
  useContext,
  useEffect,
  useState,
  useSyncExternalStore
} from "react";
var clients = /* @__PURE__ */ new Map();
function share(name, connect) {
  let shared = clients.get(name);
  if (!shared) clients.set(name, shared = { client: connect(), users: 0 });
  if (!shared.users) release(name, shared);
  return shared;
}
function release(name, shared) {
  clearTimeout(shared.timer);
  shared.timer = setTimeout(() => {
    if (shared.users) return;
    clients.delete(name);
    void shared.client.close();
  }, UNUSED_MS);
}
var ClientContext = createContext(void 0);
function ThrongProvider({ name, connect, children }) {
  const [, redraw] = useState({});
  const { client } = share(name, connect);
  useEffect(() => {
    const shared = share(name, connect);
    if (shared.client !== client) redraw({});
    shared.users++;
    return () => {
      if (!--shared.users) release(name, shared);
    };
  }, [name]);
  return createElement(ClientContext.Provider, { value: client }, children);
}
function useClient() {
  const client = useContext(ClientContext);
  if (!client) throw mistake("useClient needs a ThrongProvider");
  return client;
}
function useView(view) {
  const read = () => view.snapshot;
  return useSyncExternalStore(view.subscribe, read, read);
}
var useConnection = () => useView(useClient().state);
var useChannels = () => useView(useClient().channels);
var usePresence = () => useView(useClient().presence);
function useChannel(id) {
  const channel = useClient().channel(id);
  return { channel, info: useView(channel.info), timeline: useView(channel.events) };
}
export {
  ThrongProvider,
  useChannel,
  useChannels,
  useClient,
  useConnection,
  usePresence,
  useView
};
