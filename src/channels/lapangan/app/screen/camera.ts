import type { Bytes } from '../vault.ts'

const LONGEST_SIDE_PX = 1280
const PREVIEW_PX = 200
const QUALITY = 0.75

/** A JPEG of at most 1,280 px, without the camera's notes and their place. Throws when the file is no picture. */
export async function shrinkFoto(file: Blob): Promise<Bytes> {
  const canvas = document.createElement('canvas')
  await draw(canvas, file, LONGEST_SIDE_PX)
  const small = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', QUALITY))
  if (small === null) throw new Error('no JPEG')
  return new Uint8Array(await small.arrayBuffer())
}

/** On a canvas, because the content security policy allows no `blob:` images. */
export function drawPreview(canvas: HTMLCanvasElement, bytes: Bytes): Promise<void> {
  return draw(canvas, new Blob([bytes]), PREVIEW_PX)
}

async function draw(canvas: HTMLCanvasElement, file: Blob, longest_px: number): Promise<void> {
  const picture = await createImageBitmap(file)
  const scale = Math.min(1, longest_px / Math.max(picture.width, picture.height))
  canvas.width = Math.max(1, Math.round(picture.width * scale))
  canvas.height = Math.max(1, Math.round(picture.height * scale))
  canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height)
  picture.close()
}
