import { type Static, Type } from 'typebox'
import { Uuid } from '../../core/perkara/fields.ts'
import { readTypedPhone } from '../../platform/lib/fields/phone-number.ts'
import { type Asked, MAX_NEED } from './ask-pelayanan.ts'
import { JENIS_PELAYANAN, type Penyedia } from './penyedia-store.ts'
import { SHAREABLE } from './request-store.ts'

const Short = Type.Optional(Type.String({ maxLength: 40 }))
const Typed = Type.Optional(Type.String({ maxLength: 12_000 }))

/** The fields that the forms of citizens and companions share. */
export const ASK_FIELDS = {
  /** Made with the page. */
  id: Uuid,
  /** The id of an entry of the directory, or a kind of service. */
  layanan: Short,
  kebutuhan: Typed,
  telepon: Typed,
  boleh_dibagi: Type.Optional(Type.Union([Type.String(), Type.Array(Type.String(), { maxItems: 10 })])),
  setuju: Short,
}
export type TypedAsk = Static<Type.TObject<typeof ASK_FIELDS>>

/** The wrong fields of a form; each has a text of its own. */
export type AskFault = 'layanan' | 'kebutuhan' | 'nama_lengkap' | 'lahir' | 'alamat' | 'telepon' | 'setuju'

type Wish = Omit<Asked, 'nama_lengkap' | 'kode_desa'>

/** Reads what is asked for and what is consented to. `ways`: how consent can be given on this form. */
export function readAsk(
  typed: TypedAsk,
  offered: readonly Penyedia[],
  ways: readonly Asked['cara_setuju'][],
): { wish: Wish | null; faults: AskFault[] } {
  const chosen = offered.find(({ penyedia_id }) => penyedia_id === typed.layanan)
  const jenis_pelayanan = chosen?.jenis_pelayanan ?? JENIS_PELAYANAN.find((one) => one === typed.layanan)
  const kebutuhan = (typed.kebutuhan ?? '').replace(/\r\n?/g, '\n').trim()
  const telepon = readTypedPhone((typed.telepon ?? '').trim())
  const cara_setuju = ways.find((one) => one === typed.setuju)
  const isTold = kebutuhan !== '' && kebutuhan.length <= MAX_NEED
  if (!jenis_pelayanan || !isTold || telepon === null || !cara_setuju) {
    const read = [
      ['layanan', jenis_pelayanan],
      ['kebutuhan', isTold],
      ['telepon', telepon !== null],
      ['setuju', cara_setuju],
    ] as const
    return { wish: null, faults: read.flatMap(([name, isRead]) => (isRead ? [] : [name])) }
  }
  const boleh_dibagi = SHAREABLE.filter((one) => [typed.boleh_dibagi].flat().includes(one))
  const wish = { jenis_pelayanan, kebutuhan, telepon, boleh_dibagi, cara_setuju }
  return { wish: chosen ? { ...wish, penyedia_id: chosen.penyedia_id } : wish, faults: [] }
}
