/** The illustrations on the home page's cards. They use the same shapes as the canvas, but they aren't runs. */
import type { ReactNode } from "react";

interface Place {
  readonly x: number;
  readonly y: number;
}

const tint = (color: string, percent: number): string =>
  `color-mix(in srgb, var(--${color}) ${percent}%, var(--raised))`;
const INK = "#2a2f36";

function Art({ width = 280, children }: { readonly width?: number; readonly children: ReactNode }) {
  return (
    <svg
      viewBox={`0 0 ${width} 140`}
      aria-hidden="true"
      fill="none"
      stroke="var(--edge)"
      strokeWidth="1.6"
      strokeLinejoin="round"
      strokeLinecap="round"
    >
      {children}
    </svg>
  );
}

function Chip({
  x,
  y,
  text,
  color,
  width = 48,
  height = 22,
}: Place & {
  readonly text: string;
  readonly color: string;
  readonly width?: number;
  readonly height?: number;
}) {
  return (
    <g transform={`translate(${x} ${y})`} stroke="none">
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx="5"
        fill={`var(--${color})`}
      />
      <text y="5" textAnchor="middle" fontSize="14" fontWeight="700" fill="var(--surface)">
        {text}
      </text>
    </g>
  );
}

function Database({
  x,
  y,
  color = "follower",
  children,
}: Place & { readonly color?: string; readonly children?: ReactNode }) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <path d="M-31-20v42a31 10 0 0 0 62 0v-42" fill={tint(color, 12)} />
      <ellipse cy="-20" rx="31" ry="10" fill={tint(color, 30)} />
      {children}
    </g>
  );
}

function Person({
  x,
  y,
  long = false,
  sad = false,
  scale = 0.8,
}: Place & { readonly long?: boolean; readonly sad?: boolean; readonly scale?: number }) {
  const hair = long ? "#7a4522" : INK;
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      {long && <path d="M-21-24Q-29 0-27 12H27Q29 0 21-24Z" fill={hair} />}
      <path
        d="M-29 32V26Q-29 7-8 5V-4H8V5Q29 7 29 26V32Z"
        fill={tint(long ? "term-8" : "term-6", 70)}
      />
      <circle cy="-20" r="21" fill={long ? "#f2c9a5" : "#b97a50"} />
      <path d="M-21-22C-20-49 20-49 21-22Q15-32 0-32T-21-22Z" fill={hair} />
      <path d="M-7-20v1M7-20v1" stroke={INK} strokeWidth="4" />
      <path d={sad ? "M-7-7Q0-14 7-7" : "M-7-12Q0-5 7-12"} stroke={INK} strokeWidth="2" />
    </g>
  );
}

function Crown({ x, y }: Place) {
  return (
    <path
      d={`M${x - 15} ${y}l-3-17l10 7l8-12l8 12l10-7l-3 17z`}
      fill={tint("leader", 55)}
      stroke="var(--leader)"
    />
  );
}

function Cross({ x, y }: Place) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r="11" fill="var(--broken)" stroke="none" />
      <path d="M-4-4l8 8M4-4l-8 8" stroke="var(--surface)" strokeWidth="2.4" />
    </g>
  );
}

export function LearnArt() {
  return (
    <Art>
      <Crown x={65} y={54} />
      {["x=1", "y=4", "x=7"].map((text, i) => (
        <Chip
          key={text}
          x={65 + i * 51}
          y={82}
          height={40}
          text={text}
          color={i < 2 ? "term-1" : "term-2"}
        />
      ))}
      <rect
        x="195"
        y="63"
        width="46"
        height="38"
        rx="5"
        fill="var(--raised)"
        stroke="var(--term-2)"
        strokeDasharray="4 4"
      />
      <text
        x="218"
        y="87"
        textAnchor="middle"
        fontSize="14"
        fontWeight="700"
        fill="var(--leader)"
        stroke="none"
      >
        y=2
      </text>
    </Art>
  );
}

export function LabArt() {
  return (
    <Art>
      <path d="M70 56H103M165 56H191" stroke="var(--ink-3)" />
      <Person x={48} y={62} long />
      <Database x={134} y={56} />
      <Database x={222} y={56} color="crashed">
        <Cross x={0} y={10} />
      </Database>
      <path d="M40 114H240" stroke="var(--line)" strokeWidth="6" />
      <path d="M40 114H160" stroke="var(--act)" strokeWidth="6" />
      <circle cx="160" cy="114" r="9" fill="var(--raised)" stroke="var(--act)" strokeWidth="3" />
    </Art>
  );
}

export function TeachArt() {
  return (
    <Art>
      <rect x="108" y="20" width="136" height="88" rx="8" fill="var(--raised)" />
      <Database x={176} y={63} />
      <Person x={70} y={90} long scale={1.05} />
    </Art>
  );
}

export function CheckArt() {
  return (
    <Art>
      <rect x="14" y="20" width="252" height="100" rx="8" fill="var(--raised)" />
      <Chip x={59} y={42} width={74} text="write Zoo" color="term-4" />
      <Chip x={140} y={70} width={80} text="write Park" color="term-1" />
      <Chip x={222} y={98} width={72} text="read Zoo" color="term-4" />
      <Cross x={222} y={70} />
    </Art>
  );
}

export function PartitionArt() {
  return (
    <Art width={360}>
      <path d="M60 76H94M266 76H300" stroke="var(--ink-3)" />
      <path d="M150 76H210" stroke="var(--ink-3)" strokeDasharray="3 5" />
      <path
        d="M186 8C166 50 194 90 174 132"
        stroke="var(--broken)"
        strokeWidth="16"
        opacity="0.14"
      />
      <path
        d="M186 8C166 50 194 90 174 132"
        stroke="var(--broken)"
        strokeWidth="2.2"
        strokeDasharray="8 6"
      />
      <Person x={40} y={80} long />
      <Database x={120} y={72}>
        <Chip x={0} y={9} text="Park" color="term-1" />
      </Database>
      <Database x={240} y={72}>
        <Chip x={0} y={9} text="Zoo" color="term-4" />
      </Database>
      <Person x={320} y={80} sad />
    </Art>
  );
}

export function ElectionArt() {
  return (
    <Art width={360}>
      <path d="M81 80H149" stroke="var(--ink-3)" strokeDasharray="3 5" />
      <path d="M211 80H289" stroke="var(--ink-3)" />
      <Database x={50} y={80} color="crashed">
        <Cross x={0} y={10} />
      </Database>
      <Database x={174} y={80} color="leader">
        <Chip x={0} y={9} width={54} text="term 2" color="term-2" />
      </Database>
      <Crown x={174} y={44} />
      <Chip x={242} y={80} width={44} text="vote" color="term-1" />
      <Database x={310} y={80}>
        <Chip x={0} y={9} width={54} text="term 2" color="term-2" />
      </Database>
    </Art>
  );
}

export function OverloadArt() {
  return (
    <Art width={360}>
      <Person x={40} y={78} sad />
      <path d="M250 72H280" stroke="var(--ink-3)" />
      {[0, 1, 2, 3, 4].map((i) => (
        <rect
          key={i}
          x={78 + i * 15}
          y="61"
          width="11"
          height="22"
          rx="3"
          stroke="none"
          fill={`var(--term-${i % 2 === 0 ? 1 : 2})`}
        />
      ))}
      <rect
        x="158"
        y="34"
        width="92"
        height="76"
        rx="9"
        fill={tint("broken", 10)}
        stroke="var(--broken)"
        strokeWidth="2.2"
      />
      {[0, 1, 2, 3, 4, 5, 6, 7].map((i) => (
        <rect
          key={i}
          x={167 + (i % 4) * 19.5}
          y={66 + Math.floor(i / 4) * 19}
          width="15"
          height="15"
          rx="3"
          stroke="none"
          fill="var(--term-2)"
        />
      ))}
      <rect x="280" y="46" width="60" height="52" rx="9" fill={tint("follower", 12)} />
      <g textAnchor="middle" fontSize="14" fontWeight="700" stroke="none">
        <text x="204" y="55" fill="var(--ink)">
          Shop
        </text>
        <text x="310" y="77" fill="var(--leader)">
          slow
        </text>
      </g>
    </Art>
  );
}
