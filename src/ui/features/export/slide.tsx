/** Exports the canvas or the illustration in its place, with the caption, as an image for a slide. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { findLesson } from "../../../lessons/catalog/lessons.ts";
import { renameFor } from "../../../sandbox/design/names.ts";
import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import { captionOf } from "../caption/Caption.tsx";
import { Mark } from "../../components/Mark.tsx";
import { legendOf } from "../overlays/Legend.tsx";
import { systemOf } from "../recording/labels.ts";
import styles from "./Export.module.css";
import { illustrationSvg } from "./illustration-svg.ts";
import { shownIllustration } from "./shown-illustration.ts";
import { pngFile, svgFile } from "./svg-file.ts";
import { wordingFor } from "../../../worker/messages/level.ts";
import { namesAt } from "../../../worker/messages/names.ts";

/**
 * Renders the slide as an SVG or PNG file.
 *
 * @throws Error with a user-facing message if there is no canvas
 */
export async function renderSlide(lab: Lab, format: "svg" | "png"): Promise<Blob> {
  const { canvasImage } = lab;
  if (!canvasImage) throw new Error("There’s no canvas to export.");
  const picture = shownIllustration();
  const { clientWidth: width, clientHeight: height } = picture ?? canvasImage.canvas;
  const canvasSvg = await (picture ? illustrationSvg(picture) : canvasImage.svg());
  const { manifest, level } = lab.page.getState();
  const legend = picture ? [] : legendOf(manifest);
  const caption = currentCaption(lab);
  const names = namesAt(manifest, level);
  const rename = manifest?.design ? renameFor(manifest.design, "generated") : names?.rename;
  // Let the browser wrap the text in a hidden element, then copy each word and legend symbol to the SVG at its
  // measured position.
  const sheet = document.body.appendChild(document.createElement("div"));
  sheet.className = styles["slide"]!;
  Object.assign(sheet.style, { width: `${width}px`, paddingTop: `${height}px` });
  const root = createRoot(sheet);
  flushSync(() =>
    root.render(
      <>
        <p>
          {(rename?.(caption) ?? caption).split(" ").map((word, i) => (
            <span key={i}>{word}</span>
          ))}
        </p>
        <ul>
          {legend.map((entry) => (
            <li key={entry.label}>
              <Mark {...entry} />
              <span>{names?.reword(names.rename(entry.label)) ?? entry.label}</span>
            </li>
          ))}
        </ul>
      </>,
    ),
  );
  const size = `width="${width}" height="${sheet.offsetHeight}"`;
  const background = `<rect ${size} fill="${getComputedStyle(sheet).backgroundColor}"/>`;
  const below = [...sheet.querySelectorAll("span, svg")].map(asSvg).join("");
  const file = svgFile(
    `<svg xmlns="${SVG}" ${size} viewBox="0 0 ${width} ${sheet.offsetHeight}">${background}${canvasSvg}${below}</svg>`,
  );
  root.unmount();
  sheet.remove();
  return format === "svg" ? file : pngFile(file);
}

const SVG = "http://www.w3.org/2000/svg";

function currentCaption(lab: Lab): string {
  const { route, captions, level, lesson, manifest } = lab.page.getState();
  if (route.type === "scenes") return getLessonPlayer(lab).caption;
  const run = lab.live.getState();
  const caption = captions[run.time] ?? captionOf(run)?.[wordingFor(level)];
  const recording = manifest?.recording;
  return recording
    ? `${caption ?? recording.what} (Recorded: ${systemOf(recording)})`
    : (caption ?? findLesson(lesson ?? "")?.summary ?? "");
}

/** Converts a word or legend symbol to SVG markup with the same position and style that it has on the page. */
function asSvg(element: Element): string {
  const { x, y, width, height } = element.getBoundingClientRect();
  const { color, font } = getComputedStyle(element);
  const isMark = element instanceof SVGElement;
  const copy = document.createElementNS(SVG, isMark ? "svg" : "text");
  copy.append(...element.cloneNode(true).childNodes);
  const attributes = isMark
    ? { x, y, width, height, color, viewBox: element.getAttribute("viewBox") }
    : { x, y: y + height / 2, dy: "0.35em", fill: color, style: `font:${font}` };
  for (const [name, value] of Object.entries(attributes)) copy.setAttribute(name, String(value));
  return new XMLSerializer().serializeToString(copy);
}
