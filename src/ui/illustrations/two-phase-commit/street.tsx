/** The party’s three shops and their coordinator. Three-phase commit plays on the same street. */
export { streetDrawing as default } from "./parts/street-drawing.tsx";
