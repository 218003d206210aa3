import type { CanvasImage } from "../../store/lab.ts";

/** A clip being recorded. */
export interface Recording {
  /** Stops recording. Does nothing if the recording already ended. */
  stop(): void;
}

/** The longest recording, in ms. There's a limit because the video is held in memory. */
const MAX_CLIP_DURATION = 120_000;
/** Frames per second. */
const RATE = 30;

const EMPTY = "The recording was empty. Record while the simulation plays, or try another browser.";

/**
 * The MIME types to try for each video format, best first. H.264 is preferred for MP4 because presentation software can
 * play it.
 */
const TYPES = {
  MP4: ["video/mp4;codecs=avc1", "video/mp4"],
  WebM: ["video/webm;codecs=vp9", "video/webm;codecs=vp8", "video/webm"],
};
export type ClipFormat = keyof typeof TYPES;

/** Returns the formats that this browser says it can record. */
export function clipFormats(): readonly ClipFormat[] {
  return typeof MediaRecorder === "function" ? (["MP4", "WebM"] as const).filter(typeOf) : [];
}

/**
 * Starts recording the canvas. Returns null if the browser can't start.
 *
 * @param onEnd is called exactly once, with the video or with a message that says why there isn't one.
 */
export function record(
  picture: CanvasImage,
  format: ClipFormat,
  onEnd: (result: Blob | string) => void,
): Recording | null {
  const type = typeOf(format)!;
  const failed = `Your browser couldn’t record the canvas as ${format}. Try another format or browser.`;
  const parts: Blob[] = [];
  let stream: MediaStream | undefined;
  let limit: number | undefined;
  let ended = false;
  const end = (result: Blob | string): void => {
    if (ended) return;
    ended = true;
    clearTimeout(limit);
    for (const track of stream?.getTracks() ?? []) track.stop();
    onEnd(result);
  };
  try {
    stream = picture.canvas.captureStream(RATE);
    const recorder = new MediaRecorder(stream, { mimeType: type, videoBitsPerSecond: 6_000_000 });
    const stop = (): void => {
      if (recorder.state !== "inactive") recorder.stop();
    };
    recorder.ondataavailable = ({ data }) => parts.push(data);
    recorder.onerror = () => end(failed);
    recorder.onstop = () => {
      const clip = new Blob(parts, { type });
      end(clip.size > 0 ? clip : EMPTY);
    };
    // Record in one-second chunks, so that the browser can move finished chunks out of memory.
    recorder.start(1_000);
    limit = window.setTimeout(stop, MAX_CLIP_DURATION);
    return { stop };
  } catch {
    end(failed);
    return null;
  }
}

function typeOf(format: ClipFormat): string | undefined {
  return TYPES[format].find((type) => MediaRecorder.isTypeSupported(type));
}
