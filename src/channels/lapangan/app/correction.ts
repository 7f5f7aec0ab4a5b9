import type { Kiriman, Reopened, Tugas } from '../../../fieldwork/kiriman/protocol.ts'
import { createDraft, type Draft } from './draft.ts'
import { askReopened, type Post, type Trouble } from './sender.ts'
import type { Note, Overview, Store, WorkList } from './store.ts'
import { decode } from './vault.ts'

/**
 * A new form that names the old one, and begins with its answers and photos: from the phone while it has them, else
 * from the office. `gone`: nobody has them any more, and its task is not on the list.
 */
export async function beginCorrection(
  store: Store,
  post: Post,
  { list, drafts }: Overview,
  note: Note,
): Promise<Draft | Trouble | 'gone'> {
  const begun = drafts.find(({ mengganti }) => mengganti === note.kiriman_id)
  if (begun || !list) return begun ?? 'offline'
  const tugas = list.tugas.find(({ tugas_id }) => tugas_id === note.tugas_id)
  const bytes = await store.readPart(note.kiriman_id)
  const own: Kiriman | null = bytes && JSON.parse(decode(bytes))
  if (own && tugas) return copyForm(store, list, { tugas, kiriman: own })
  const asked = await askReopened(store, post, note.kiriman_id)
  const reopened = typeof asked === 'string' ? (note.returned ?? asked) : asked
  if (typeof reopened === 'string') return reopened
  return reopened ? copyForm(store, list, reopened) : startEmpty(list, tugas, note)
}

function startEmpty(list: WorkList, tugas: Tugas | undefined, { kiriman_id }: Note): Draft | 'gone' {
  return tugas ? { ...createDraft(tugas, list, new Date()), mengganti: kiriman_id } : 'gone'
}

/** A photo that the office has received is only named: the office gives it to the correction. */
async function copyForm(store: Store, list: WorkList, { tugas, kiriman, since }: Reopened): Promise<Draft> {
  const { kiriman_id, jawaban, anggota, tanggal, daftar_id, foto, lama_detik = 0 } = kiriman
  const draft = createDraft(tugas, list, new Date())
  const pictures = await Promise.all(foto.map(({ sidik }) => store.readPart(kiriman_id, sidik)))
  const copy = {
    ...draft,
    mengganti: kiriman_id,
    jawaban,
    anggota: anggota.length > 0 ? anggota : draft.anggota,
    tanggal,
    daftar_id,
    ...(since !== undefined && { since }),
    open_ms: lama_detik * 1000,
    foto: Object.fromEntries(foto.map(({ label, sidik }) => [label, sidik])),
  }
  return store
    .saveDraft(
      copy,
      pictures.filter((one) => one !== null),
    )
    .then(
      () => copy,
      // a full phone has no room for the photos twice
      () => ({ ...copy, foto: {} }),
    )
}
