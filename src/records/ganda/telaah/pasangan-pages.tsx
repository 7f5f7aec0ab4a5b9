import { sumBy } from '../../../platform/lib/sum.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { Waterfall, stepsOf } from './waterfall.tsx'
import type { Related } from '../find-related.ts'
import { hintOf, sayState, LintasText } from '../lintas/pasangan-lintas.tsx'
import type { ModelPadan } from '../../linkage/model.ts'
import type { FieldWeight } from '../../linkage/score-online.ts'
import type { OpenPasangan, OpenRecord } from '../open-pasangan.ts'
import { PUTUSAN } from './telaah.ts'
import { isMerged } from './telaah-store.ts'
import {
  ORIGIN_WORDS,
  FIELD_WORDS,
  DECIDER_WORDS,
  PUTUSAN_WORDS,
  STATUS_WORDS,
  sayBits,
  sayWeight,
  sayTimes,
  sayStrength,
  sayLevel,
} from './telaah-words.ts'

export const DAFTAR = '/petugas/telaah'

interface PasanganProps {
  context: PageContext
  terbuka: OpenPasangan
  model: Pick<ModelPadan, 'prior' | 'ambang' | 'nama'>
  /** Id of the next act, so that a form sent twice is one act. */
  peristiwa_id: string
  namaDesa: (kode: string) => string
  hasError?: boolean
}

/** Two records side by side, the evidence for and against one person, and the form. */
export function PasanganPage(props: PasanganProps) {
  const { context, terbuka, hasError = false } = props
  const { pasangan } = terbuka
  const kode = kodeOf(pasangan.pasangan_id)
  return (
    <Page context={context} judul={`Pasangan ${kode}`} kembali={DAFTAR} hasError={hasError}>
      {hasError && (
        <ErrorSummary title="Ada yang perlu dipilih" list={[{ text: CHOOSE, href: '#putusan' }]} />
      )}
      <h1 class="govuk-heading-l">{`Apakah ini satu orang? Pasangan ${kode}`}</h1>
      <p class="govuk-body">
        {`${ORIGIN_WORDS[pasangan.asal]}. ${sayState(pasangan)}. Yang Anda buka di sini dicatat, dan orangnya boleh tahu.`}
      </p>
      <StateText {...props} />
      <RecordTable {...props} />
      <RelatedList {...terbuka} />
      <BobotSection {...props} />
      <DeciderList fields={terbuka.nilai.fields} />
      {isMerged(pasangan) ? <UnmergeForm {...props} /> : <PutusanForm {...props} />}
    </Page>
  )
}

const CHOOSE = 'Pilih satu pendapat'

function StateText({ terbuka, namaDesa }: PasanganProps) {
  const { menunggu, rekaman } = terbuka
  return (
    <>
      {menunggu === 'diri' && (
        <InsetText>Pendapat Anda sudah tersimpan. Pasangan ini menunggu petugas kedua.</InsetText>
      )}
      {menunggu === 'orang_lain' && (
        <InsetText>
          Seorang petugas sudah menelaah pasangan ini. Pendapat Anda adalah pendapat kedua. Nilailah sendiri
          dari datanya.
        </InsetText>
      )}
      {rekaman.some((one) => one.isTersegel) && (
        <WarningText prefix="Penting">
          Data salah satu orang ini disegel. Jangan menyebutkannya kepada siapa pun.
        </WarningText>
      )}
      <LintasText terbuka={terbuka} namaWilayah={namaDesa} />
    </>
  )
}

/** Masks a number as `16 angka, berakhir 0001`: enough to compare, but not enough to copy. */
export function masked(nomor: string | null): string {
  if (nomor === null) return 'tidak ada'
  return `${nomor.length} angka, berakhir ${nomor.slice(-4)}`
}

const unknown = (text: string | null) => text ?? 'tidak diketahui'
const yes = (is: boolean) => (is ? 'ya' : 'tidak')

function RecordTable({ terbuka, namaDesa }: PasanganProps) {
  const rows: readonly (readonly [string, (one: OpenRecord) => string, (keyof OpenRecord)?])[] = [
    ['Nama', (one) => one.nama_lengkap, 'nama_lengkap'],
    ['NIK', (one) => masked(one.nik), 'nik'],
    ['Nomor sementara', (one) => one.nomor_sementara ?? 'tidak ada'],
    ['Nomor KK', (one) => masked(one.no_kk), 'no_kk'],
    ['Tanggal lahir', tellBirth, 'tanggal_lahir'],
    ['Tempat lahir', (one) => unknown(one.tempat_lahir), 'tempat_lahir'],
    ['Jenis kelamin', (one) => unknown(one.jenis_kelamin), 'jenis_kelamin'],
    ['Nama ibu', (one) => unknown(one.nama_ibu_kandung), 'nama_ibu_kandung'],
    ['Desa', (one) => namaDesa(one.kode_desa)],
    ['Kabupaten atau kota', (one) => namaDesa(one.kode_desa.slice(0, 4))],
    ['Alamat', (one) => unknown(one.alamat)],
    ['Sumber', (one) => `${one.sumber}, ${one.tanggal_sumber}`],
    ['Sudah terdaftar', (one) => yes(one.isTerdaftar)],
    ['Tercatat meninggal', (one) => yes(one.isMeninggal)],
    ['Banyak usulan', (one) => String(one.jumlah_usulan)],
  ]
  return (
    <section class="geser" tabIndex={0} aria-label="Catatan berdampingan, bisa digeser">
      <Table
        caption="Catatan berdampingan"
        captionClasses="govuk-table__caption--m"
        head={['Data', 'Catatan pertama', 'Catatan kedua', ...terbuka.juga.map(sayRelated)].map((text) => ({
          text,
        }))}
        firstCellIsHeader
        rows={rows.map(([nama, read, fact]) => [
          { text: nama },
          ...terbuka.rekaman.map((one) => ({
            text: (
              <>
                {read(one)}{' '}
                {fact && isOther(terbuka.rekaman[0], one, fact) && <span class="tag warn">beda</span>}
              </>
            ),
          })),
        ])}
      />
    </section>
  )
}

const tellBirth = ({ tanggal_lahir }: OpenRecord) =>
  tanggal_lahir === null ? unknown(null) : formatTanggal('id', tanggal_lahir)

/** Both are known, and not the same: also where the hidden digits of a number differ. */
function isOther(first: OpenRecord | undefined, one: OpenRecord, fact: keyof OpenRecord): boolean {
  const [mine, theirs] = [first?.[fact] ?? null, one[fact]]
  // "UMI" is no other name than "Umi", and the score says so too
  return mine !== null && theirs !== null && String(mine).toLowerCase() !== String(theirs).toLowerCase()
}

function sayRelated({ pasangan_id, side }: Related): string {
  return `Catatan lain, mirip dengan catatan ${side} (pasangan ${kodeOf(pasangan_id)})`
}

/**
 * Shown when there may be a third record of the same person: the related pairs, and links to show the third record
 * too. The judgement is only about this pair.
 */
function RelatedList({ pasangan, related, juga }: OpenPasangan) {
  if (related.length === 0) return null
  const isBeside = (one: Related) => juga.some(({ individu_id }) => individu_id === one.individu_id)
  const addressWith = (one: Related) =>
    `${DAFTAR}/${pasangan.pasangan_id}?${new URLSearchParams(
      [...juga, one].map(({ pasangan_id }): [string, string] => ['juga', pasangan_id]),
    )}`
  return (
    <>
      <h2 class="govuk-heading-m">Ada catatan lain yang mirip</h2>
      <p class="govuk-body">
        Satu orang bisa tercatat tiga kali. Lihat dulu semuanya, lalu nilai setiap pasangan sendiri-sendiri.
      </p>
      <ul class="govuk-list govuk-list--bullet">
        {related.map((one) => (
          <li>
            {`Catatan ${one.side} juga mirip dengan catatan lain. ${STATUS_WORDS[one.status]}, bobot ${sayBits(one.bobot)}. `}
            <a class="govuk-link" href={`${DAFTAR}/${one.pasangan_id}`}>
              {`Buka pasangan ${kodeOf(one.pasangan_id)}`}
            </a>
            {!isBeside(one) && (
              <>
                {' atau '}
                <a class="govuk-link" href={addressWith(one)}>
                  {`tampilkan di samping (pasangan ${kodeOf(one.pasangan_id)})`}
                </a>
              </>
            )}
          </li>
        ))}
      </ul>
    </>
  )
}

function BobotSection({ terbuka, model }: PasanganProps) {
  const { nilai, pasangan } = terbuka
  const { bits, fields } = nilai
  const temuan = `Jumlah ${sayBits(bits)}. ${sayWeight(bits, model.ambang)}`
  return (
    <>
      <h2 class="govuk-heading-m">Apa kata hitungan</h2>
      <p class="govuk-body">{temuan}</p>
      <p class="govuk-body">
        Batang yang penuh menambah tanda satu orang. Batang kosong menguranginya. Setiap angka 1 berarti dua
        kali lebih mungkin.
      </p>
      <Waterfall langkah={stepsOf(nilai, model.prior)} temuan={temuan} />
      <section class="geser" tabIndex={0} aria-label="Bobot setiap data, bisa digeser">
        <Table
          caption="Angka yang sama, dengan kata"
          captionClasses="govuk-table__caption--m"
          head={[
            { text: 'Data' },
            { text: 'Kecocokan' },
            { text: 'Artinya' },
            { text: 'Bobot', format: 'numeric' },
          ]}
          firstCellIsHeader
          rows={fields.map((field) => [
            { text: FIELD_WORDS[field.kolom] ?? field.kolom },
            { text: sayLevel(field.taraf) },
            {
              text:
                field.taraf === 'kosong'
                  ? 'tidak dihitung'
                  : `${sayStrength(field.bits)}: ${sayTimes(field.bits)}`,
            },
            { text: sayBits(field.bits), format: 'numeric' as const },
          ])}
        />
      </section>
      <p class="govuk-body">
        {`Nilai awal dan kemungkinan serumah atau sedaerah ikut dijumlahkan: ${sayBits(bits - sumBy(fields, (one) => one.bits))}. `}
        {`Di daftar, bobotnya ${sayBits(pasangan.bobot)} menurut model ${pasangan.model}. Batasnya ${sayBits(model.ambang)}.`}
      </p>
    </>
  )
}

/** Fields that are missing or give little evidence, the most useful ones first. */
function DeciderList({ fields }: { fields: readonly FieldWeight[] }) {
  const order = Object.keys(DECIDER_WORDS)
  const open = fields
    .filter(({ taraf, bits }) => taraf === 'kosong' || Math.abs(bits) < 1)
    .toSorted((a, b) => order.indexOf(a.kolom) - order.indexOf(b.kolom))
  if (open.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">Data yang bisa memastikan</h2>
      <ul class="govuk-list govuk-list--bullet">
        {open.map(({ kolom }) => (
          <li>{DECIDER_WORDS[kolom] ?? kolom}</li>
        ))}
      </ul>
    </>
  )
}

function PutusanForm({ terbuka, peristiwa_id, hasError }: PasanganProps) {
  return (
    <form method="post" action={`${DAFTAR}/${terbuka.pasangan.pasangan_id}`} novalidate autocomplete="off">
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      <Radios
        name="putusan"
        fieldset={{ legend: { text: 'Pendapat Anda', classes: 'govuk-fieldset__legend--m' } }}
        items={PUTUSAN.map((value) => ({
          value,
          text: PUTUSAN_WORDS[value].text,
          hint: { text: hintOf(terbuka.pasangan, value) },
        }))}
        {...(hasError && { error: { text: CHOOSE, prefix: 'Kesalahan' } })}
      />
      <Textarea
        name="catatan"
        rows={3}
        label={{ children: 'Alasan Anda (boleh kosong)', classes: 'govuk-label--s' }}
        hint={{ text: 'Misalnya: sudah bertemu orangnya, atau melihat dua KK yang berbeda.' }}
      />
      <Button>Simpan pendapat</Button>
    </form>
  )
}

function UnmergeForm({ terbuka, peristiwa_id }: PasanganProps) {
  return (
    <>
      <h2 class="govuk-heading-m">Ternyata dua orang?</h2>
      <p class="govuk-body">
        Penggabungan bisa dilepas kapan saja. Kedua catatan kembali seperti sebelum digabung, dan pasangan ini
        terbuka lagi. Yang sudah dilakukan sesudah digabung tetap tersimpan.
      </p>
      <form method="post" action={`${DAFTAR}/${terbuka.pasangan.pasangan_id}/lepas`}>
        <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
        <Button classes="govuk-button--secondary">Lepas penggabungan</Button>
      </form>
    </>
  )
}
