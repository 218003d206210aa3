/** A fault search worker. It serves one problem, and the page cancels it by terminating it. */
import { FaultSearch } from "../sandbox/fault-search/search.ts";
import type { FaultSearchCall } from "./messages/fault-search.ts";

let search: FaultSearch | undefined;

self.addEventListener(
  "message",
  ({ data: { problem, candidate } }: MessageEvent<FaultSearchCall>) => {
    search ??= new FaultSearch(problem);
    self.postMessage(candidate ? search.attempt(candidate) : search.plan());
  },
);
