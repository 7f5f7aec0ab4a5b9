import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findNilai, findNilaiInside, type Nilai } from '../find-indikator.ts'
import { CASE_READERS, casesPath, triwulanOf } from '../indikator.ts'
import { findCounted } from '../indikator-store.ts'
import { type Change, findChanges } from '../change.ts'
import { READERS } from '../../bnba/conditions.ts'
import { exactPath } from './cakupan.ts'
import { CakupanSection } from './cakupan-section.tsx'
import { CorongSection } from './corong-section.tsx'
import { Figures, LimaT } from './lima-t.tsx'
import { COMPARED, nameCounted, regenciesOf, Regions } from './regions.tsx'
import { sayTriwulan } from './say-nilai.ts'

/** The newest figures of an officer's place. `periode` is null before its first month has ended. */
export interface OwnFigures {
  kode: string
  nama: string
  periode: string | null
  all: readonly Nilai[]
  inside: readonly Nilai[]
  changes: readonly Change[]
  hasLists: boolean
  nameOf: (kode: string) => string
}

/** Null for a role that has no figures on its home page. */
export async function findOwnFigures(act: Act, wilayah: WilayahList): Promise<OwnFigures | null> {
  if (!CASE_READERS.includes(act.actor.peran)) return null
  const kode = (act.actor.tugas[0] ?? '').slice(0, 4)
  const all = await findNilai(act, kode)
  const periode = [...(await findCounted(act)).keys()].toSorted().at(-1) ?? null
  const inside =
    periode === null || kode.length === 4 ? [] : await findNilaiInside(act, periode, kode, COMPARED)
  const nama = nameCounted(bahasaShown(), wilayah, kode, regenciesOf(inside))
  const changes = periode === null ? [] : await findChanges(act, all, { periode, codes: COMPARED })
  const hasLists = READERS.includes(act.actor.peran)
  return { kode, nama, periode, all, inside, changes, hasLists, nameOf: (one) => wilayah.nama(one) }
}

/** The same figures as the public sees; here each one leads to the cases behind it. `isBrief`: only who is left behind. */
export function HomeFigures(props: OwnFigures & { isBrief?: boolean }) {
  const { kode, nama, periode, all, inside, changes, hasLists, nameOf, isBrief } = props
  const bahasa = bahasaShown()
  const { angka } = wordsIn(bahasa)
  if (periode === null)
    return (
      <section class="card">
        <h2>{angka.t.judul}</h2>
        <p>{angka.belumAda}</p>
      </section>
    )
  const hrefOf = (nilai: Nilai) =>
    casesPath({ ...nilai, kode_wilayah: nilai.kode_wilayah || kode }) ?? addressOf(bahasa, '/survei')
  const shown = { bahasa, periode, all, hrefOf }
  const placeHref = (one: string) => addressOf(bahasa, `/angka/${periode}${one && `/${one}`}`)
  const triwulan = triwulanOf(periode)
  const coverage = (
    <>
      <p class="ukuran__tempat">{`${nama} · ${formatPeriode(bahasa, periode)}`}</p>
      <CakupanSection {...shown}>
        {hasLists && <a href={exactPath(kode)}>{say('angka.persis')}</a>}{' '}
        <a href={addressOf(bahasa, `/angka/${periode}/${kode || 'indonesia'}/indikator/cakupan`)}>
          {angka.cakupan.rinci}
        </a>
      </CakupanSection>
    </>
  )
  if (isBrief)
    return (
      <div class="card">
        <Figures>{coverage}</Figures>
        <a class="plain" href="/petugas/angka">
          {say('menu.angka')}
        </a>
      </div>
    )
  return (
    <Figures>
      {coverage}
      <CorongSection {...shown} />
      <LimaT {...shown} changes={changes} />
      <Regions {...shown} kode={kode} inside={inside} nameOf={nameOf} placeHref={placeHref} />
      <p class="row">
        <a class="plain" href={placeHref(kode)}>
          {say('angka.semua')}
        </a>
        <a class="plain" href={`/angka/kajian/${triwulan}/${kode || 'indonesia'}/zip`}>
          {say('angka.kajian', { triwulan: sayTriwulan(bahasa, triwulan) })}
        </a>
      </p>
    </Figures>
  )
}
