/** React hooks. They only connect components to the client's views, and never throw because of the network. */
import { type ReactElement, type ReactNode } from "react";
import type { Channel, ChannelId, ChannelInfo, Client, ConnectionState, Presence, Timeline, UserId, View } from "./api.js";
export interface ThrongProviderProps {
    /** Identifies the client, such as the device id of the account. Another name connects another client. */
    name: string;
    /** Makes the client: `() => connect({ token, store })`. */
    connect: () => Client;
    children?: ReactNode;
}
/** Connects a client for the components inside, and closes it when the last provider with this name is gone. */
export declare function ThrongProvider({ name, connect, children }: ThrongProviderProps): ReactElement;
/** The client of the nearest {@link ThrongProvider}. */
export declare function useClient(): Client;
/** The current value of any view of the SDK. */
export declare function useView<T>(view: View<T>): T;
export declare const useConnection: () => ConnectionState;
/** The user's channels, the most recently active first. */
export declare const useChannels: () => readonly ChannelInfo[];
/** Who is online, among the people with whom the user has a direct channel. */
export declare const usePresence: () => ReadonlyMap<UserId, Presence>;
/** An open channel. Its events arrive live while the component is on the page. */
export declare function useChannel(id: ChannelId): {
    channel: Channel;
    info: ChannelInfo;
    timeline: Timeline;
};
