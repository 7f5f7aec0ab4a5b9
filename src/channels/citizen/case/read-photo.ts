/** The fields of a form with a file (multipart/form-data, RFC 7578), as the browser sent it. */
export interface FotoForm {
  /** Ticket and PIN, encrypted. */
  sesi: string
  /** Empty when no file was chosen. */
  foto: Uint8Array
}

/** Parses such a form; null when it is invalid. */
export async function readFotoForm(contentType: string, body: Buffer): Promise<FotoForm | null> {
  try {
    const form = await new Response(new Uint8Array(body), {
      headers: { 'content-type': contentType },
    }).formData()
    const sesi = form.get('sesi')
    const foto = form.get('foto')
    if (typeof sesi !== 'string') return null
    return {
      sesi,
      foto: foto instanceof File ? new Uint8Array(await foto.arrayBuffer()) : new Uint8Array(),
    }
  } catch {
    return null
  }
}
