/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { BREAKER, JITTER, RETRY_BUDGET } from "../../protocols/circuit-breaker/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: BREAKER,
    label: "breaker",
    eli5: "When half of the last ten calls came to nothing, a house leaves the telephone alone for two seconds, and then lets one person try. Without it, everybody keeps calling a baker who cannot keep up.",
    expert:
      "Opens when half of the last ten attempts have failed, refuses at once for a sleep window of 2 s, then lets one trial through. Off: callers keep the queue full of requests that nobody waits for, and the server needs ρ/(1 − ρ) times as long to get over it, or never does.",
    source: "Nygard 2007, Release It!, Circuit Breaker",
    realWorld:
      "Netflix’s Hystrix made it common: by default a circuit opens when half of at least 20 calls in 10 s have failed, and lets a single one try after 5 s. DynamoDB, 20 September 2015: after a short network disruption storage servers kept asking an overloaded metadata service for their membership; it recovered only when the requests to it were paused, nearly three hours later.",
  },
  {
    id: JITTER,
    label: "jitter",
    eli5: "Before calling again everybody rolls dice for how long to wait. Without it, those who hung up together call again together.",
    expert:
      "Full jitter: the wait before a retry is uniform between zero and the exponential bound. Off: it is the bound itself, so what has failed in one instant comes back in one instant.",
    source: "Brooker 2015, Exponential backoff and jitter",
    realWorld:
      "gRPC drew its waits between zero and the bound, as here, and since 2024 within 20 % around it (proposal A6). AWS found in 2015 that backoff without jitter leaves the calls in clusters, and made jitter part of its SDKs’ retries.",
  },
  {
    id: RETRY_BUDGET,
    label: "retry budget",
    eli5: "Every order puts a tenth of a coin into a box; calling again costs a whole coin. Without it, one order can become four calls, just when the baker has most to do.",
    expert:
      "A token bucket for each caller: a request adds 0.1, a retry takes 1, five can be saved. So retries add a tenth to the load at most. Off: with up to three retries a failing server gets four times its load.",
    source: "Beyer et al. 2016, Site Reliability Engineering, ch. 21",
    realWorld:
      "Google’s clients try a request three times at most, and retry only while retries are less than a tenth of their requests. gRPC’s retry throttling counts down by one for each failure and up by a fraction for each success, and retries only above half of the count.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "load",
    label: "Load",
    help: "How much the users ask, as a share of what the server can do at full speed. It is made for 70%.",
    values: [
      { value: "60%", label: "60%" },
      { value: "30%", label: "30%" },
      { value: "50%", label: "50%" },
      { value: "70%", label: "70%" },
      { value: "150%", label: "150% (overload)" },
    ],
    range: { min: "1%", max: "200%" },
  },
  {
    id: "speed",
    label: "Server speed",
    help: "How fast its workers serve.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
      { value: "10%", label: "10%" },
    ],
    range: { min: "1%", max: "200%" },
  },
  {
    id: "retries",
    label: "Maximum retries",
    help: "How often a request is tried again at most, as far as the budget allows.",
    values: [
      { value: "3", label: "3" },
      { value: "1", label: "1" },
      { value: "0", label: "0" },
    ],
    range: integerRange(0, 10),
  },
  // The load setting controls the request rate, so this one is only a switch.
  {
    ...workloadParameter,
    help: "Whether clients send requests on their own.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  slow: {
    label: "Slow down for 5 seconds",
    key: "S",
    help: "The server works at a quarter of its speed for five seconds, then at full speed again.",
  },
  nap: {
    label: "Pause for 6 seconds",
    key: "N",
    help: "The server stands still for six seconds; what comes meanwhile waits at its door.",
  },
  reboot: {
    label: "Crash and restart",
    key: "K",
    help: "The server crashes and is back after a second and a half. Its queue is gone, and all connections are reset.",
  },
  rush: {
    label: "Traffic spike for 5 seconds",
    key: "R",
    help: "For five seconds the users ask for one and a half times what the server can do, then for as much as before.",
  },
  lossy: {
    label: "20% message loss",
    key: "L",
    help: "The users ask for 30% of what the server can do, and a fifth of all messages is lost. Once more, and all is as usual.",
  },
  defences: {
    label: "Toggle all defenses",
    key: "D",
    help: "Switches breaker, jitter and retry budget off all together; on again if all are off.",
  },
};
