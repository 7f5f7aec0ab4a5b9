import type { ComponentChildren } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { describeProblem, type Problem } from '../../../platform/lib/problem.ts'
import { addressOf } from '../../../platform/lib/words/words.ts'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { CONDITION_KEYS, type Reader } from '../../../measures/bnba/conditions.ts'
import { askedBy, type Filter, filterQuery, type Query, TEAM_READERS } from '../../../measures/bnba/filter.ts'
import { listReady } from '../../../measures/bnba/ready-lists.ts'
import { sayCondition } from '../../../measures/bnba/words.ts'
import { BNBA, hrefOf, namesHref, type View } from '../../../measures/bnba/pages/address.ts'
import { ListActs } from './act/act-pages.tsx'
import { offerListActs } from './act/list-acts.ts'
import { Chosen, Place } from '../../../measures/bnba/pages/chosen.tsx'
import { FilterForm } from '../../../measures/bnba/pages/filter-form.tsx'
import { MATCH_PATH } from './match/match-pages.tsx'
import { ReadyLinks } from '../../../measures/bnba/pages/ready-links.tsx'
import { mayTake, TakeAlong } from '../../../measures/bnba/pages/take-along.tsx'
import type { Lacking } from '../../../measures/bnba/lacking.ts'
import type { AidBasis } from '../../../measures/bnba/aid-basis.ts'
import { AidNote } from '../../../measures/bnba/pages/aid-note.tsx'
import { Unknowns } from '../../../measures/bnba/pages/unknowns.tsx'

interface AnswerProps {
  act: Act
  unoffered: readonly string[]
  title: string
  filter: Filter
  view: View
  total: number
  isUnrecorded: boolean
  lacking: readonly Lacking[]
  aid: AidBasis
  /** Nothing is asked yet. */
  isStart: boolean
  isNames: boolean
  children: ComponentChildren
}

/** The number first, then the ways to ask otherwise, then its places or its names. */
export function AnswerPage(props: AnswerProps) {
  const { act, title, filter, isStart, children } = props
  const query = Object.fromEntries(new URLSearchParams(filterQuery(filter)))
  return (
    <div class="bnba">
      <Heading title={title} />
      <Answer {...props} />
      <div class="folds">
        <details open={isStart}>
          <summary>{say('bnba.siap')}</summary>
          <ReadyLinks lists={listReady(act, filter.wilayah)} />
        </details>
        <details open={isStart}>
          <summary>{say(isStart ? 'bnba.saring' : 'bnba.ubah')}</summary>
          <FilterForm
            reader={act.actor}
            query={query}
            unoffered={props.unoffered}
            isQuiet={props.total > 0}
          />
        </details>
      </div>
      {children}
      {props.total > 0 && <ListActs filter={filter} offers={offerListActs(act)} />}
      <TakeAlong filter={filter} total={props.total} peran={act.actor.peran} />
    </div>
  )
}

function Heading({ title }: { title: string }) {
  return (
    <PageHeading title={title}>
      <a class="button quiet" href={MATCH_PATH}>
        {say('cocok.judul')}
      </a>
    </PageHeading>
  )
}

function Answer({ act, filter, view, total, isUnrecorded, lacking, aid, isNames }: AnswerProps) {
  const isEmpty = total === 0 && !filter.dilindungi && askedBy(filter).length === 0
  const unit = filter.dilindungi ? `dilindungi.${filter.unit}` : filter.unit
  return (
    <section class="card answer" aria-label={say('bnba.hasil')}>
      <div>
        <p>
          <strong>
            {isUnrecorded ? say('bnba.belum_tercatat') : say(`bnba.jumlah.${unit}`, { jumlah: total })}
          </strong>{' '}
          <Place reader={act.actor} filter={filter} menurut={view.menurut} />
        </p>
        <Chosen filter={filter} menurut={view.menurut} />
        <div class="caveats">
          <Unknowns lacking={lacking} total={total} />
          <AidNote basis={aid} now={act.now} isZero={total === 0} />
          <Protected reader={act.actor} filter={filter} />
        </div>
        {isEmpty && <p>{say('bnba.kosong')}</p>}
      </div>
      {total > 0 && (
        <div class="row">
          <a class={isNames ? 'button quiet' : 'button'} href={isNames ? hrefOf(filter) : namesHref(filter)}>
            {say(isNames ? 'bnba.lihat_jumlah' : 'bnba.lihat_nama')}
          </a>
          {mayTake(act.actor) && (
            <a class="button quiet" href="#bawa">
              {say('bnba.unduh')}
            </a>
          )}
        </div>
      )}
    </section>
  )
}

/** The same words for every filter, and the same link whether or not the officer has a client. */
function Protected({ reader, filter }: { reader: Reader; filter: Filter }) {
  const other = hrefOf({ ...filter, dilindungi: !filter.dilindungi })
  const text = (
    <>
      {say(filter.dilindungi ? 'bnba.hanya_dilindungi' : 'bnba.tanpa_dilindungi')}{' '}
      {TEAM_READERS.includes(reader.peran) && (
        <a href={other}>{say(filter.dilindungi ? 'bnba.ke_biasa' : 'bnba.ke_dilindungi')}</a>
      )}
    </>
  )
  return filter.dilindungi ? (
    <p>{text}</p>
  ) : (
    <CaveatTag tag={say('bnba.tanpa_dilindungi_singkat')}>{text}</CaveatTag>
  )
}

/** The form without an answer: nothing was asked yet, or the filter was refused. What was chosen stays in it. */
export function UnansweredPage(
  props: Pick<AnswerProps, 'act' | 'unoffered'> & { query: Query; problem?: Problem },
) {
  const { act, unoffered, query, problem } = props
  return (
    <div class="bnba">
      <Heading title={say('menu.bnba')} />
      {problem ? <Refusal problem={problem} /> : <ReadyLinks lists={listReady(act)} />}
      <FilterForm
        reader={act.actor}
        query={query}
        unoffered={unoffered}
        faulty={Object.keys(problem?.fields ?? {})}
      />
      <p class="hint">{say('bnba.tanpa_dilindungi')}</p>
    </div>
  )
}

function Refusal({ problem }: { problem: Problem }) {
  const { pesan, langkah } = describeProblem(problem)
  const names = Object.keys(problem.fields).map((name) => {
    const key = CONDITION_KEYS.find((one) => one === name)
    return key ? sayCondition(key) : say([`bnba.isian.${name}`, 'bnba.isian.lain'], { nama: name })
  })
  return (
    <div class="card problem" role="alert">
      <h2>{pesan}</h2>
      <ul>
        {names.map((name) => (
          <li>{name}</li>
        ))}
      </ul>
      <p>
        {langkah} <a href={BNBA}>{say('bnba.mulai_lagi')}</a>
      </p>
    </div>
  )
}

/** For the roles that read no person. */
export function RoundedPage() {
  return (
    <>
      <h1>{say('menu.bnba')}</h1>
      <p>{say('bnba.dibulatkan')}</p>
      <a class="button" href={addressOf(bahasaShown(), '/angka')}>
        {say('angka.semua')}
      </a>
    </>
  )
}
