import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { findCandidates, type Person } from './find-links.ts'
import type { Survei } from './published-store.ts'
import { Nomor } from './read-upload.ts'
import {
  auditSurvei,
  type Drawn,
  type Identity,
  listBlok,
  listDrawn,
  lockOpenSurvei,
  openIdentities,
  PENELITI,
} from './survei-store.ts'

const REVIEWERS = 2
const ON_PAGE = 20
const PURPOSE: Keperluan = 'survei'

/** A family that waits for a reviewer, with the people of the register who may be its members. */
export interface ToReview extends Pick<Drawn, 'blok' | 'nomor' | 'kode_desa'>, Identity {
  candidates: readonly Person[]
}

/**
 * Stores one person's judgements on families that were not found for certain. `tautan` is `tidak_ada`, `ragu` or a
 * candidate's id. A family that needs no judgement of theirs any more is left as it is. Problems: masukan.tidak_sah,
 * petugas.belum_diakui, survei.sudah_terbit.
 */
export const reviewTautan = defineOfficeAct('survei', 'reviewTautan', {
  correction: { final: 'catatan' },
  oleh: PENELITI,
  isFromRow: true,
  fields: {
    survei_id: Uuid,
    telaah_tautan: Type.Array(
      Type.Object({ blok: Nomor, nomor: Nomor, tautan: Type.String({ maxLength: 36 }) }),
      {
        minItems: 1,
        maxItems: 500,
      },
    ),
  },
  hands: Type.Object({ keluarga_dicatat: Type.Integer() }),
  async run(act, { survei_id, telaah_tautan }) {
    if (act.actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
    const survei = await lockOpenSurvei(act, survei_id)
    const drawn = await listDrawn(act, survei, await listBlok(act, survei))
    const rows = new Map<string, Awaited<ReturnType<typeof judge>>>()
    for (const [at, { blok, nomor, tautan }] of telaah_tautan.entries()) {
      const family = drawn.find((one) => one.blok === blok && one.nomor === nomor)
      if (!family) throw wrong(`telaah_tautan.${at}.nomor`, 'galat.tidak_terundi')
      if (waitsFor(act, family)) rows.set(family.cacah_id, await judge(act, family, tautan, at))
    }
    const own = { survei_id, petugas_id: act.actor.petugas_id, kode_kabkota: survei.kode_kabkota }
    const stored = [...rows.values()].map((row) => ({ ...row, ...own }))
    if ((await insertRows(act.tx, 'survei_telaah', stored)) > 0)
      await auditSurvei(act, 'reviewTautan', survei, { jumlah: rows.size })
    return { keluarga_dicatat: rows.size }
  },
})

/** The next families for this reviewer, and how many wait for them. The candidates can read that they were shown. */
export async function openReviews(
  act: Act,
  survei: Survei,
): Promise<{ waiting: number; families: ToReview[] }> {
  const drawn = await listDrawn(act, survei, await listBlok(act, survei))
  const waiting = drawn.filter((one) => waitsFor(act, one))
  const next = waiting.slice(0, ON_PAGE)
  const identities = await openIdentities(act, next)
  const families: ToReview[] = []
  for (const { cacah_id, blok, nomor, kode_desa } of next) {
    const identity = identities.get(cacah_id) ?? ERASED
    families.push({
      ...identity,
      blok,
      nomor,
      kode_desa,
      candidates: await findCandidates(act, kode_desa, identity),
    })
  }
  const shown = new Set(families.flatMap(({ candidates }) => candidates.map((one) => one.individu_id)))
  const entry = { jenis: 'individu.open', kode_kabkota: survei.kode_kabkota, isi: { keperluan: PURPOSE } }
  await recordAuditBulk(
    act,
    [...shown].map((subject_id) => ({ ...entry, subject_id })),
  )
  return { waiting: waiting.length, families }
}

const ERASED: Identity = { no_kk: null, anggota: [] }

/** It agreed to the link, nobody of it was found for certain, and fewer than two people have looked. */
export function needsReview({ answer, reviews }: Drawn): boolean {
  return answer !== null && answer.isi_enc !== null && !answer.isFound && reviews.length < REVIEWERS
}

export function waitsFor({ actor }: Pick<Act, 'actor'>, family: Drawn): boolean {
  return needsReview(family) && family.reviews.every(({ petugas_id }) => petugas_id !== actor.petugas_id)
}

async function judge(act: Act, family: Drawn, tautan: string, at: number) {
  const { cacah_id, kode_desa, answer, reviews } = family
  const turn = { cacah_id, urutan: answer?.urutan ?? 0, giliran: reviews.length + 1 }
  if (tautan === 'tidak_ada' || tautan === 'ragu') return { ...turn, putusan: tautan, individu_id: null }
  const identity = (await openIdentities(act, [family])).get(cacah_id) ?? ERASED
  const candidates = await findCandidates(act, kode_desa, identity)
  if (!candidates.some((one) => one.individu_id === tautan))
    throw wrong(`telaah_tautan.${at}.tautan`, 'galat.enum')
  return { ...turn, putusan: 'sama', individu_id: tautan }
}

function wrong(field: string, galat: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: galat })
}
