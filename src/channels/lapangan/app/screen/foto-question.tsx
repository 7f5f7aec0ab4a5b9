import { useEffect, useRef, useState } from 'preact/hooks'
import type { Soal } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { drawPreview, shrinkFoto } from './camera.ts'
import type { Editor } from './use-draft.ts'

interface FotoProps {
  soal: Soal
  editor: Editor
  /** 1 when work on a photo begins, -1 when it ends. */
  onBusy: (step: number) => void
}

export function FotoQuestion({ soal: { nama, teks }, editor, onBusy }: FotoProps) {
  const { draft, change, addFoto } = editor
  const [fault, setFault] = useState('')
  const sidik = draft.foto[nama]
  const take = async (input: HTMLInputElement) => {
    const file = input.files?.[0]
    if (!file) return
    onBusy(1)
    const bytes = await shrinkFoto(file).catch(() => null)
    const isKept =
      bytes !== null &&
      (await addFoto(nama, bytes).then(
        () => true,
        () => false,
      ))
    const why = bytes
      ? 'Foto gagal disimpan. Kosongkan ruang, lalu ulangi.'
      : 'Berkas ini tidak terbaca sebagai foto.'
    setFault(isKept ? '' : why)
    input.value = ''
    onBusy(-1)
  }
  const remove = () =>
    change(({ foto }) => ({
      foto: Object.fromEntries(Object.entries(foto).filter(([label]) => label !== nama)),
    }))
  return (
    <fieldset>
      <legend>{teks}</legend>
      {fault !== '' && (
        <p class="note bad" role="alert">
          {fault}
        </p>
      )}
      {sidik !== undefined && <Preview editor={editor} sidik={sidik} teks={teks} />}
      <div class="pair">
        <label class="button file">
          {sidik === undefined ? 'Ambil foto' : 'Ulangi'}
          <input
            id={nama}
            type="file"
            accept="image/*"
            capture="environment"
            onChange={(event) => void take(event.currentTarget)}
          />
        </label>
        {sidik !== undefined && (
          <button type="button" onClick={remove}>
            Hapus
          </button>
        )}
      </div>
    </fieldset>
  )
}

/** Drawn from the store, so it shows only what is saved. The office has the photos that a correction only names. */
function Preview({
  editor: { store, draft, state },
  sidik,
  teks,
}: {
  editor: Editor
  sidik: string
  teks: string
}) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const [isSent, setSent] = useState(false)
  useEffect(() => {
    void store.readPart(draft.kiriman_id, sidik).then((bytes) => {
      setSent(bytes === null && draft.mengganti !== undefined && state === 'saved')
      return bytes && canvas.current && drawPreview(canvas.current, bytes)
    })
  }, [sidik, state === 'saved'])
  return (
    <>
      {isSent && <p class="dim">Foto ini sudah ada di kantor, dan tetap dipakai.</p>}
      <canvas ref={canvas} role="img" aria-label={teks} hidden={isSent} />
    </>
  )
}
