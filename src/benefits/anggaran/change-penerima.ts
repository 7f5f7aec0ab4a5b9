import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { holderOfNama, listAllLines, type Nama } from '../../core/kepesertaan/keputusan.ts'
import { openKriteria } from '../../core/kepesertaan/open-payees.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import {
  describeNama,
  findTaken,
  getFirstRound,
  LAST_ROUND,
  NomorTahap,
  readRekening,
  REKENING,
} from './add-penerima.ts'
import { Nilai } from './create-anggaran.ts'
import { deleteDraft, insertDraft, recordAbout } from './draft-store.ts'
import { findNameable, findUnjudged } from './find-people.ts'
import { KRITERIA_FIELD } from './kriteria/say-kriteria.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { lockDraft, OWNERS, refuse, type State } from './own-anggaran.ts'

/** The payee whom the list names, and the rounds that are meant. */
const PLACE = { anggaran_id: Uuid, tercantum_id: Uuid }
const ROUNDS = { mulai_tahap: Type.Optional(NomorTahap), sampai_tahap: Type.Optional(NomorTahap) }

/**
 * Gives a place another payee, amount, account or criterion. A name of the draft is corrected; for a signed one the draft gets an
 * amendment. An account or a criterion never passes to another payee. Problem masukan.tidak_sah.
 */
export const changePenerima = defineOfficeAct('anggaran', 'changePenerima', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'dropPenerima' },
  oleh: OWNERS,
  fields: {
    ...PLACE,
    calon_id: Type.Optional(Uuid),
    ...ROUNDS,
    nilai_penerima: Type.Optional(Nilai),
    ...REKENING,
    ...KRITERIA_FIELD,
  },
  async run(act, input) {
    const state = await lockDraft(act, input.anggaran_id)
    if (state.draft.some(({ nama_id }) => nama_id === input.peristiwa_id)) return
    const { anggaran } = state
    const { old, rounds, ganti_id, drafted } = getPlace(state, input)
    const [field, id] = input.calon_id ? ['calon_id', input.calon_id] : ['tercantum_id', old.individu_id]
    const person = (await findNameable(act, anggaran, [id])).get(id)
    if (person?.status_hidup !== 'hidup')
      throw refuse(
        field,
        person?.status_hidup === 'meninggal' ? 'galat.calon_meninggal' : 'galat.calon_tidak_ada',
      )
    if ((await findUnjudged(act, anggaran, [person])).size > 0) throw refuse(field, 'galat.calon_ganda')
    await getSubjectKey(act, person.individu_id)
    const isSame = person.individu_id === old.individu_id
    const payee = isSame ? { ...person, keluarga_id: old.keluarga_id } : person
    const taken = await findTaken(act, state, rounds, old)
    if (taken.has(holderOfNama(anggaran, payee)) || taken.has(payee.individu_id))
      throw refuse(field, 'galat.calon_sudah_ada')
    const rekening = readRekening(input)
    const kept = isSame ? openKriteria(act, old) : null
    const kriteria = input.kriteria_blt === kept ? undefined : input.kriteria_blt
    if (isSame && !rekening && !input.nilai_penerima && !kriteria && drafted.length === 0)
      throw refuse('calon_id', 'galat.tanpa_ubahan')
    const made = describeNama(act, state, payee, {
      nilai: input.nilai_penerima ?? old.nilai ?? undefined,
      rekening,
      kriteria,
    })
    const rekening_enc = made.rekening_enc ?? (isSame ? old.rekening_enc : null)
    await replaceRow(act, state, drafted, {
      ...made,
      ...rounds,
      nama_id: input.peristiwa_id,
      ganti_id,
      rekening_enc,
      kriteria_enc: made.kriteria_enc ?? (isSame ? old.kriteria_enc : null),
    })
  },
})

/** Puts the end of a signed place into the draft. Problem masukan.tidak_sah. */
export const endPenerima = defineOfficeAct('anggaran', 'endPenerima', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'dropPenerima' },
  oleh: OWNERS,
  fields: { ...PLACE, ...ROUNDS },
  async run(act, input) {
    const state = await lockDraft(act, input.anggaran_id)
    const { old, rounds, ganti_id } = getPlace({ ...state, draft: [] }, input)
    const own = {
      nama_id: input.peristiwa_id,
      sk_id: null,
      petugas_id: act.actor.petugas_id ?? '',
      rekening_enc: null,
      kriteria_enc: null,
    }
    const drafted = state.draft.filter((one) => one.ganti_id === ganti_id)
    await replaceRow(act, state, drafted, { ...old, ...rounds, ...own, ganti_id, berjalan: false })
  },
})

/** Takes a payee's rows out of the draft. What a decree says of them stays. */
export const dropPenerima = defineOfficeAct('anggaran', 'dropPenerima', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'addPenerima' },
  oleh: OWNERS,
  fields: PLACE,
  async run(act, { anggaran_id, tercantum_id }) {
    const { anggaran, draft } = await lockDraft(act, anggaran_id)
    const own = draft.filter(({ individu_id }) => individu_id === tercantum_id)
    await deleteDraft(act, anggaran, own)
    await recordAbout(act, anggaran, 'drop_penerima', own)
  },
})

interface Place {
  old: Nama
  rounds: Pick<Nama, 'mulai_tahap' | 'sampai_tahap'>
  ganti_id: string | null
  /** What the draft says of this place so far. */
  drafted: readonly Nama[]
}

function getPlace(
  state: State,
  asked: { tercantum_id: string; mulai_tahap?: number; sampai_tahap?: number },
): Place {
  const { anggaran, signed, draft } = state
  const isMeant = ({ individu_id, berjalan }: Nama): boolean => berjalan && individu_id === asked.tercantum_id
  const own = draft.find(isMeant)
  const mulai_tahap = getFirstRound(state, asked.mulai_tahap ?? own?.mulai_tahap)
  // unplanned aid is owed once, so a change of it means one month
  const sampai_tahap = anggaran.mendadak
    ? mulai_tahap
    : (asked.sampai_tahap ?? own?.sampai_tahap ?? LAST_ROUND)
  if (sampai_tahap < mulai_tahap) throw refuse('sampai_tahap', 'galat.pilih_tahap')
  const rounds = { mulai_tahap, sampai_tahap }
  if (own) return { old: own, rounds, ganti_id: own.ganti_id, drafted: [own] }
  const lines = listAllLines(anggaran, signed).slice(mulai_tahap - 1, sampai_tahap)
  const line = lines.flatMap((round) => [...round.values()]).findLast(isMeant)
  if (!line) throw refuse('mulai_tahap', 'galat.tidak_tercantum')
  const { jumlah, ...row } = line
  const ganti_id = holderOfNama(anggaran, row)
  const old = anggaran.mendadak ? { ...row, nilai: jumlah } : row
  return { old, rounds, ganti_id, drafted: draft.filter((one) => one.ganti_id === ganti_id) }
}

async function replaceRow(act: Act, { anggaran }: State, drafted: readonly Nama[], row: Nama): Promise<void> {
  await deleteDraft(act, anggaran, drafted)
  await insertDraft(act, [row])
  await recordAbout(act, anggaran, row.berjalan ? 'change_penerima' : 'end_penerima', [row])
}
