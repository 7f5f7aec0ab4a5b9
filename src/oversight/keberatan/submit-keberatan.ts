import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineAct } from '../../core/perkara/act.ts'
import type { Decided } from '../../benefits/penetapan/public.ts'
import { Uuid, CitizenText } from '../../core/perkara/fields.ts'
import { getRow, type PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import type { Program } from '../../core/aturan/program.ts'
import { findProgramsOf } from '../../benefits/program/public.ts'
import { kabkotaOf } from '../../core/aturan/daerah.ts'
import { isDecidedMonthly, SERVED } from '../../core/aturan/load-programs.ts'
import { findLastDay, findRefused } from './contest-aid.ts'
import { findRemedy } from './grant-keberatan.ts'
import { keberatan } from './steps.ts'
import { noteWish, PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { recordCatatan } from '../../core/perkara/catatan.ts'
import { isSecret } from '../../core/form/protection-question.ts'
import { withholdCase } from '../../core/kabar/withheld.ts'
import { IS_SECRET } from '../../core/perkara/secret.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { findMonthTold, findTold } from '../../core/kabar/find-told.ts'

/** Programmes about which a month decides. */
const DECIDED = SERVED.filter(isDecidedMonthly).map(({ program }) => program)

/** Those that the people of some regencies, given by their codes with commas, can be refused. */
export function programsToContest(kabkota: string): string[] {
  const isHere = (one: Program) =>
    kabkotaOf(one) === null || kabkota.split(',').includes(kabkotaOf(one) ?? '')
  return SERVED.filter((one) => isDecidedMonthly(one) && isHere(one)).map(({ program }) => program)
}

/**
 * The person contests the current decision of their case, or that the newest month did not give them a programme, through any
 * channel, once per decision. The case itself does not change. Problems: perkara.langkah_salah when there is no such decision, keberatan.lewat_waktu,
 * keberatan.sudah_ada (with the id of the first appeal).
 */
export const submitKeberatan = defineAct(keberatan, 'submitKeberatan', {
  correction: { final: 'milik_warga' },
  ke: { diajukan: {} },
  fields: {
    /** The decided case. */
    akar_id: Uuid,
    kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara', 'pendamping']),
    isi: CitizenText(),
    program: Type.Optional(Type.Enum(DECIDED)),
    ...PROTECTION_FIELDS,
  },
  async begin(act, { akar_id, kanal, program, ...wish }) {
    const decided = await getRow(act, akar_id)
    const { jalur, status, individu_id, keluarga_id, kode_desa } = decided
    const remedy = program ? await findRefused(act, decided, program) : await findRemedy(act, decided)
    if (!remedy) throw new Problem('perkara.langkah_salah', { status, tindakan: 'submitKeberatan' })
    const isMinistrys =
      'waktu' in remedy
        ? !(await findProgramsOf(act, decided.kode_kabkota)).includes(remedy.program)
        : ['pusdatin', 'luar'].includes(remedy.peran)
    const isHidden = jalur.endsWith('khusus') || isSecret(wish)
    return {
      ...{ akar_id, individu_id, keluarga_id, kode_desa, periode: periodeOf(act.now), kanal },
      jalur: `${isMinistrys ? 'kementerian' : 'daerah'}${isHidden ? '_khusus' : ''}`,
      tak_rahasia: decided.tak_rahasia === true && !isSecret(wish),
    }
  },
  async check(act, { input: { akar_id, program, ...wish } }) {
    const decided = await getRow(act, akar_id)
    const month = program ? await findRefused(act, decided, program) : null
    // a refusal must neither tell of a secret appeal nor drop a wish for secrecy
    const first = (await listEarlier(act, decided, month)).find(({ isHidden }) =>
      isHidden ? !mayBeVillage(act, decided, month) : !isSecret(wish),
    )
    if (first) throw new Problem('keberatan.sudah_ada', { perkara_id: first.perkara_id })
    const told = month ? await findMonthTold(act, decided, month) : await findTold(act, decided)
    if (told !== null && dateOf(act.now) > (await findLastDay(act, decided.kode_kabkota, told)))
      throw new Problem('keberatan.lewat_waktu')
  },
  async write(act, cases) {
    for (const { perkara, input } of cases) {
      const { perkara_id, akar_id, kode_kabkota } = perkara
      const decided = await getRow(act, akar_id)
      const { urutan: atas_urutan, status: atas } = decided
      const month = input.program ? await findRefused(act, decided, input.program) : null
      const about = { program: month?.program ?? null, periode: month?.periode ?? null }
      const key = await getSubjectKey(act, subjectOf(keberatan, perkara))
      const isi_enc = act.keystore.encryptField(key, textCell(perkara_id), input.isi)
      // of two open appeals at the same moment, the second meets the first one's number in the index
      const beside = (await listEarlier(act, decided, month)).findLast(
        ({ isHidden }) => isHidden || isSecret(input),
      )
      const ulangan = beside ? beside.ulangan + 1 : 0
      const row = { perkara_id, akar_id, atas_urutan, atas, ulangan, ...about, isi_enc, kode_kabkota }
      await insertRows(act.tx, 'keberatan', [row])
      const wishes = noteWish(perkara, input)
      if (wishes.length > 0) await recordCatatan(act, keberatan, wishes)
      if (isSecret(input))
        await withholdCase(act, { perkara_id, individu_id: subjectOf(keberatan, perkara), nomor: null })
    }
  },
})

/**
 * The last day on which `submitKeberatan` takes an appeal against the decision of this case, YYYY-MM-DD; it may be over.
 * Null: there is no such decision, or it has been contested. With `hidesSecrets` a secret appeal leaves no trace.
 */
export async function findKeberatanEnd(
  act: Act,
  decided: PerkaraRow,
  hidesSecrets: boolean,
): Promise<string | null> {
  if (!(await findRemedy(act, decided))) return null
  const earlier = await listEarlier(act, decided, null)
  if (earlier.some(({ isHidden }) => !(isHidden && hidesSecrets))) return null
  return findLastDay(act, decided.kode_kabkota, (await findTold(act, decided)) ?? act.now)
}

interface Earlier {
  perkara_id: string
  ulangan: number
  isHidden: boolean
}

/** The appeals against the current decision of a case, oldest first; a withdrawn appeal does not count. */
async function listEarlier(
  act: Act,
  { perkara_id, urutan, kode_kabkota }: PerkaraRow,
  month: Decided | null,
): Promise<Earlier[]> {
  const { rows } = await sql<Earlier>`
    select b.perkara_id, b.ulangan, coalesce(${IS_SECRET}, true) as "isHidden"
    from keberatan b left join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.akar_id = ${perkara_id} and b.kode_kabkota = ${kode_kabkota} and b.atas_urutan = ${urutan} and b.berlaku
      and b.program is not distinct from ${month?.program ?? null} and b.periode is not distinct from ${month?.periode ?? null}
    order by b.ulangan`.execute(act.tx)
  return rows
}

/** The village can give itself the ticket of an ordinary case, though not one that contests a programme. */
function mayBeVillage({ actor }: Act, { jalur }: PerkaraRow, month: Decided | null): boolean {
  return (
    NEIGHBOURS.includes(actor.peran) ||
    (actor.petugas_id === null && month === null && !jalur.endsWith('khusus'))
  )
}

/** Names the encrypted field with the person's own words. */
export function textCell(perkara_id: string) {
  return { table: 'keberatan', column: 'isi_enc', id: perkara_id }
}
