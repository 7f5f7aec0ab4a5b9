import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { type OfficeKey, say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import type { Link, Section } from '../../../core/perkara/look.ts'
import { isOwner, type State } from '../own-anggaran.ts'
import { actAddress, candidatesAddress, decreeAddress } from '../say-anggaran.ts'
import { formatRupiah } from '../../pembayaran/reconcile/tell-findings.ts'
import { PROGRAM_PAGE } from '../../program/look-program.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { formatTerms } from './local-part.tsx'
import { NextCard, readNext } from './next-card.tsx'
import { readNames, type ShownName } from './read-names.ts'
import { lookUnggahan } from '../../../core/perkara/unggahan/look-unggahan.ts'
import { NAME_FILES } from '../take-back-penerima.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

/** The newest decrees that the page lists. */
const MOST_DECREES = 50

/** A programme's draft, recipients and decrees, with its next step. */
export async function showNames(
  act: Act,
  deps: PageDeps,
  state: State,
  query: { cari?: string; halaman?: string },
): Promise<Shown> {
  const { anggaran, frozen } = state
  const [cari, halaman] = [query.cari?.trim() ?? '', Number(query.halaman ?? 1)]
  const next = await readNext(act, deps, state)
  const { drafted, signed, hasMore } = await readNames(act, state, cari, halaman)
  const { anggaran_id } = anggaran
  const files = await lookUnggahan(act, NAME_FILES, {
    anggaran_id,
    mayBegin: !frozen && isOwner(act, anggaran),
  })
  const title = say('anggaran.penerima_sk')
  const body = (
    <div class="month">
      <a href={`${PROGRAM_PAGE}/${anggaran.program}`}>{`‹ ${anggaran.nama}`}</a>
      <h1>{title}</h1>
      <p class="dim">{formatTerms(anggaran, deps)}</p>
      {next && <NextCard {...next} />}
      {(hasMore || halaman > 1 || cari !== '') && <Search cari={cari} />}
      <NameList title={say(frozen ? 'anggaran.draf_beku' : 'anggaran.draf_terbuka')} names={drafted} />
      <NameList title={say('anggaran.menurut_sk')} names={signed} />
      {hasMore && (
        <p>
          <a href={`?${new URLSearchParams({ cari, halaman: String(halaman + 1) })}`}>
            {say('anggaran.berikutnya')}
          </a>
        </p>
      )}
      <Sections sections={[lookDecrees(state), files]} />
      <p class="row">
        {listActs(act, state).map(({ href, text }) => (
          <a class="button quiet" href={href}>
            {text}
          </a>
        ))}
      </p>
    </div>
  )
  return { title, body }
}

export function Search({
  cari,
  kept = {},
}: {
  cari: string
  kept?: Readonly<Record<string, string>>
}): VNode {
  return (
    <form class="row" role="search">
      {Object.entries(kept).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <label for="cari-penerima">{say('anggaran.cari')}</label>
      <div>
        <input type="search" id="cari-penerima" name="cari" value={cari} />
      </div>
      <button class="button quiet">{say('tampilkan')}</button>
    </form>
  )
}

export function NameList({ title, names }: { title: string; names: readonly ShownName[] }): VNode | null {
  if (names.length === 0) return null
  return (
    <section class="card">
      <h2>{title}</h2>
      <ul class="named">
        {names.map((one) => (
          <li>
            <NameText {...one} />
            <span class="row">
              {one.links.map(({ href, text }) => (
                <a href={href} aria-label={`${text}: ${one.nama}`}>
                  {text}
                </a>
              ))}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

export function NameText({ nama, facts, doubts }: ShownName): VNode {
  return (
    <span>
      <strong lang="id">{nama}</strong> <span class="hint">{facts.join(' · ')}</span>
      {doubts.map((doubt) => (
        <span class="tag warn">{doubt}</span>
      ))}
    </span>
  )
}

function lookDecrees({ anggaran, signed }: State): Section {
  const rows = signed
    .slice(-MOST_DECREES)
    .toReversed()
    .map((sk) => [
      { text: sk.nomor ?? '', href: decreeAddress(anggaran, sk) },
      sk.tanggal ?? '',
      kodeOf(sk.sidik),
      formatRupiah(sk.terikat),
    ])
  const columns = [say('nomor_sk'), say('tanggal_sk'), say('anggaran.kode_draf'), say('anggaran.terikat')]
  return { title: say('anggaran.semua_sk'), columns, rows }
}

function listActs(act: Act, { anggaran, frozen }: State): Link[] {
  const { anggaran_id, program, mendadak, ditetapkan } = anggaran
  if (frozen || !isOwner(act, anggaran)) return []
  const linkTo = (tindakan: string, key: OfficeKey): Link => ({
    href: actAddress(tindakan, { anggaran_id }),
    text: say(key),
  })
  const adding = [
    { href: candidatesAddress(program), text: say('addPenerima') },
    linkTo('uploadPenerima', 'uploadPenerima'),
    { href: '/petugas/bnba', text: say('anggaran.dari_bnba') },
  ]
  return [
    ...(mendadak ? [] : adding),
    ...(ditetapkan || mendadak ? [] : [linkTo('updateAnggaran', 'updateAnggaran')]),
    ditetapkan
      ? linkTo('freezeKeputusan', 'anggaran.ubah_pagu')
      : linkTo('discardAnggaran', 'discardAnggaran'),
  ]
}
