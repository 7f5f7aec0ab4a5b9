import type { Wilayah, WilayahList } from '../../../core/wilayah/wilayah.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { DateInput } from '../../../platform/web/components/date-input/date-input.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { CallBackLink } from '../call-back/call-back-link.tsx'
import { Voice } from '../help/voice.tsx'
import type { CheckFaults, TypedCheck } from './check.ts'
import { readOutCheck } from './read-out-check.ts'

interface CheckProps {
  context: PageContext
  wilayah: WilayahList
  desa: Wilayah
  isian?: TypedCheck
  galat?: CheckFaults
}

/** Asks for the name and birth date of a person in the chosen village. */
export function CheckPage(props: CheckProps) {
  const { context, wilayah, desa, galat = {} } = props
  const { cek, umum } = wordsIn(context.bahasa)
  const list = [
    ...(galat.nama_lengkap ? [{ text: cek[galat.nama_lengkap], href: '#nama_lengkap' }] : []),
    ...(galat.tanggal_lahir ? [{ text: cek[galat.tanggal_lahir], href: '#tanggal_lahir-hari' }] : []),
  ]
  const action = {
    href: addressOf(context.bahasa, '/cek'),
    text: umum.ubah,
    hiddenText: cek.desa.toLowerCase(),
  }
  return (
    <Page
      context={context}
      judul={cek.isiJudul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, `/cek?wilayah=${desa.kode_induk}`)}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <Voice context={context} read={readOutCheck} />
      <h1 class="govuk-heading-l">{cek.isiJudul}</h1>
      <SummaryList
        rows={[{ key: cek.desa, value: wilayah.path(desa.kode).toReversed().join(', '), actions: [action] }]}
      />
      <form method="post" action={addressOf(context.bahasa, '/cek')} novalidate>
        <input type="hidden" name="kode_desa" value={desa.kode} />
        <NamaInput {...props} />
        <LahirInput {...props} />
        <Button>{cek.tombol}</Button>
      </form>
      {/* an age is too easy for a stranger to guess */}
      <CallBackLink context={context} sebab="tanpa_tanggal" kode={desa.kode} />
    </Page>
  )
}

function NamaInput({ context, isian, galat }: CheckProps) {
  const { cek, umum } = wordsIn(context.bahasa)
  return (
    <Input
      name="nama_lengkap"
      label={{ children: cek.nama, classes: 'govuk-label--s' }}
      hint={{ text: cek.namaPetunjuk }}
      value={isian?.nama_lengkap}
      autocomplete="name"
      autocapitalize="words"
      spellcheck={false}
      error={galat?.nama_lengkap && { text: cek[galat.nama_lengkap], prefix: umum.galat }}
    />
  )
}

function LahirInput({ context, isian, galat }: CheckProps) {
  const { cek, umum } = wordsIn(context.bahasa)
  const part = (key: 'hari' | 'bulan' | 'tahun', width: 2 | 4, autocomplete: string) => ({
    key,
    name: key,
    label: cek[key],
    width,
    autocomplete,
    value: isian?.[key],
  })
  return (
    <DateInput
      id="tanggal_lahir"
      fieldset={{ legend: { text: cek.lahir, classes: 'govuk-fieldset__legend--s' } }}
      hint={{ text: cek.lahirPetunjuk }}
      error={galat?.tanggal_lahir && { text: cek[galat.tanggal_lahir], prefix: umum.galat }}
      parts={[part('hari', 2, 'bday-day'), part('bulan', 2, 'bday-month'), part('tahun', 4, 'bday-year')]}
    />
  )
}
