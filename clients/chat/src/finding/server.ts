import type { Accounts } from "@throng/client";
import { type Directory, directory } from "@throng/client/directory";
import { SERVER } from "../base/server.ts";

export const directoryOf = ({ token }: Accounts): Directory => directory({ url: SERVER, token });
