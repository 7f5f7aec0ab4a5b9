import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { DIAL } from '../../../platform/web/dial.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { type ShownSigns, SignSection } from './sign-section.tsx'

/** Where people choose their village to see its office. */
export const KANTOR_DESA = '/bantuan/kantor/desa'

/** How to reach an office: address, hours, and numbers that a telephone dials when they are pressed. */
export function KantorContact({ context, kantor }: { context: PageContext; kantor: Kantor }) {
  const { bantuan } = wordsIn(context.bahasa)
  const { isian } = bantuan.kantor
  const { nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp, sms } = kantor
  const links = [
    { key: isian.telepon, nomor: nomor_telepon, link: DIAL.telepon },
    { key: 'WhatsApp', nomor: whatsapp, link: DIAL.whatsapp },
    { key: 'SMS', nomor: sms, link: DIAL.sms },
  ]
  return (
    <SummaryList
      rows={[
        { key: isian.nama, value: <span lang="id">{nama}</span> },
        { key: isian.alamat, value: <span lang="id">{alamat_kantor}</span> },
        { key: isian.jam, value: <span lang="id">{jam_buka}</span> },
        ...links.flatMap(({ key, nomor, link }) =>
          nomor === null
            ? []
            : [
                {
                  key,
                  value: (
                    <a class="govuk-link" href={link(nomor)}>
                      {nomor}
                    </a>
                  ),
                },
              ],
        ),
      ]}
    />
  )
}

/** Where a village's people get help: the village office, then the social office. Without data it says so. */
export function KantorDesaPage(props: {
  context: PageContext
  tempat: string
  desa: Kantor | null
  dinas: Kantor | undefined
}) {
  const { context, tempat, desa, dinas } = props
  const { bantuan } = wordsIn(context.bahasa)
  const { judul, kata, belum } = bantuan.kantorDesa
  return (
    <Page
      context={{ ...context, path: KANTOR_DESA }}
      judul={judul}
      kembali={addressOf(context.bahasa, KANTOR_DESA)}
    >
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body-l">{tempat}</p>
      <p class="govuk-body">{desa ? kata : belum}</p>
      {desa && <KantorContact context={context} kantor={desa} />}
      {dinas && (
        <>
          <h2 class="govuk-heading-m">{bantuan.kantor.judul}</h2>
          <KantorContact context={context} kantor={dinas} />
        </>
      )}
    </Page>
  )
}

/** The office of the reader's village, on pages that know it. */
export function KantorDesaSection({ context, kantor }: { context: PageContext; kantor: Kantor | null }) {
  if (kantor === null) return null
  const { judul, kata } = wordsIn(context.bahasa).bantuan.kantorDesa
  return (
    <section>
      <h2 class="govuk-heading-m">{judul}</h2>
      <p class="govuk-body">{kata}</p>
      <KantorContact context={context} kantor={kantor} />
    </section>
  )
}

/** The social offices that citizens can reach: one of them, or links to all. */
export function KantorListPage(props: {
  context: PageContext
  list: readonly Kantor[]
  chosen: Kantor | undefined
  signs: ShownSigns
  nameOf(kode_kabkota: string): string
}) {
  const { context, list, chosen, nameOf } = props
  const { bantuan, umum } = wordsIn(context.bahasa)
  const own = addressOf(context.bahasa, '/bantuan/kantor')
  const judul = chosen ? nameOf(chosen.kode_kabkota) : bantuan.kantor.judul
  return (
    <Page context={context} judul={judul} kembali={chosen ? own : addressOf(context.bahasa, '/bantuan')}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <SignSection context={context} signs={props.signs} />
      {chosen ? (
        <KantorContact context={context} kantor={chosen} />
      ) : (
        <>
          <p class="govuk-body">{list.length > 0 ? bantuan.kantorKata : bantuan.kantorKosong}</p>
          <ul class="govuk-list">
            {list.map(({ kode_kabkota }) => (
              <li>
                <a class="govuk-link tautan-besar" href={`${own}?wilayah=${kode_kabkota}`}>
                  {nameOf(kode_kabkota)}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, KANTOR_DESA)}>
          {bantuan.kantorDesa.cari}
        </a>
      </p>
      <p class="govuk-body">{bantuan.tanya}</p>
      <p class="govuk-body">
        {bantuan.kantorAduan}{' '}
        <a class="govuk-link" href={addressOf(context.bahasa, '/aduan')}>
          {umum.aduanKaki}
        </a>
      </p>
    </Page>
  )
}
