import { readFileSync } from 'node:fs'

/** A tone or a test pattern of less than a second, made with ffmpeg. `video.mp4` has a place among its tags. */
export function readNote(name: string): Buffer {
  return readFileSync(new URL(`notes/${name}`, import.meta.url))
}
