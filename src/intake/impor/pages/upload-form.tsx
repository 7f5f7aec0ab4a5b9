import type { Actor } from '../../../platform/db/transaction.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import type { TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import { mayTake } from '../lead-impor.ts'
import { KINDS } from '../list-kinds.ts'

export interface UploadProps {
  /** Where the form goes. */
  at: string
  actor: Actor
  /** Today, YYYY-MM-DD. */
  hari: string
  chosen?: string | undefined
  /** The office's own programmes. */
  local?: readonly TableChoice[]
  /** A village's own register checks no national payments. */
  isVillage?: boolean
}

/** The one form for every list. The file is its last field, because it is stored while it arrives. */
export function UploadForm({ at, actor, hari, chosen, local = [], isVillage }: UploadProps) {
  const kinds = [...KINDS, ...local]
    .filter(({ nilai }) => nilai !== 'usulan' || mayTake(actor, nilai))
    .filter(({ nilai }) => !isVillage || nilai !== 'pembayaran')
  const isAdmin = mayTake(actor, 'penduduk')
  return (
    <form method="post" action={at} enctype="multipart/form-data">
      <Radios
        name="isi"
        fieldset={{ legend: { text: 'Daftar apa ini?' } }}
        hint={{
          text: isAdmin
            ? 'Bila judul berkasnya berkata lain, Anda ditanya lagi.'
            : `Selain usulan${local.length > 0 ? ' dan program Anda sendiri' : ''}, berkasnya diteruskan kepada admin kabupaten atau kota.`,
        }}
        items={kinds.map(({ nilai, label }) => ({
          value: nilai,
          text: label,
          isChecked: nilai === chosen,
          attributes: { required: '' },
        }))}
      />
      {isAdmin && <Source actor={actor} hari={hari} />}
      <div class="govuk-form-group">
        <label class="govuk-label" for="berkas">
          Berkas
        </label>
        <input
          class="govuk-file-upload"
          id="berkas"
          name="berkas"
          type="file"
          accept=".csv,.txt,.tsv,.xlsx,.xls,.ods"
          required
        />
      </div>
      <p class="govuk-body">
        Kirim .xlsx, .xls, .ods, atau CSV apa adanya. Belum punya daftar?{' '}
        <a class="govuk-link" href={`${at}/contoh.xlsx`} download>
          Unduh berkas contoh
        </a>
        .
      </p>
      <progress hidden aria-label="Berkas sedang dikirim" />
      <Button>Kirim berkas</Button>
    </form>
  )
}

/** Only the ministry says who is on its list. */
function Source({ actor, hari }: Omit<UploadProps, 'at'>) {
  return (
    <>
      <Input
        label={{ children: 'Dari mana datanya' }}
        hint={{ text: 'Misalnya SIKS-NG, OpenSID, atau DTSEN triwulan 4' }}
        name="asal"
        attributes={{ minlength: '2', maxlength: '40' }}
      />
      <Input
        label={{ children: 'Data per tanggal' }}
        name="tanggal"
        value={hari}
        attributes={{ type: 'date', max: hari, required: '' }}
      />
      {actor.peran === 'pusdatin' && (
        <Input
          label={{ children: 'Orangnya ditetapkan dalam DTSEN sejak bulan' }}
          hint={{
            text: 'Kosongkan bila berkas ini bukan daftar penetapan. Bila diisi, petugas lain yang menyetujui.',
          }}
          name="terdaftar_sejak"
          attributes={{ type: 'month', placeholder: '2021-05' }}
        />
      )}
    </>
  )
}

export const NOT_A_PROPOSER =
  'Usulan hanya bisa dikirim operator desa atau verifikator. Berkas ini tidak sampai kepada mereka dari sini: berikan berkas aslinya, dan minta mereka mengirimnya di Impor daftar.'

/** A file that waits for an officer of another role. */
export function Astray({ at, kind, mayGoOn }: { at: string; kind: string; mayGoOn: boolean }) {
  const { label } = KINDS.find(({ nilai }) => nilai === kind) ?? {}
  const next =
    kind === 'usulan'
      ? NOT_A_PROPOSER
      : 'Berkasnya menunggu admin kabupaten atau kota, dan tidak perlu dikirim lagi.'
  return (
    <form method="post" action={`${at}/teruskan`}>
      <p class="govuk-body">{`Isi berkas ini menurut pengirimnya: ${label}. Belum ada yang disimpan. ${mayGoOn ? '' : next}`}</p>
      {mayGoOn ? (
        <Button>Lanjutkan berkas ini</Button>
      ) : (
        <p class="govuk-body">
          <a class="govuk-link" href={`${at}/kolom`}>
            Ubah jawaban itu
          </a>
        </p>
      )}
    </form>
  )
}
