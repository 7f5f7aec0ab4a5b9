import { randomUUID } from 'node:crypto'
import type { Actor } from '../../../platform/db/transaction.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { say } from '../../../platform/lib/language.ts'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatAngka, formatTanggal } from '../../../platform/lib/words/format.ts'
import type { FindingGroup } from '../findings.ts'
import { Findings } from './findings-section.tsx'
import type { Family } from '../account/preview-families.ts'
import { Families, RereadLink, lookAccount } from './account-section.tsx'
import { type Impor, isListOfGone, isOpen, isStuck, type Stage } from '../store/impor-store.ts'
import { type Refusal, tellRefusal } from '../read/refusal.ts'
import { mayImport } from '../run-impor.ts'
import type { RalatGroup } from '../mend/tell-ralat.ts'
import { RalatSection } from './ralat-section.tsx'
import { Astray, UploadForm, type UploadProps } from './upload-form.tsx'
import { findAstray } from '../lead-impor.ts'
import type { Tarik } from '../take-back/tarik-store.ts'
import { type TakeBack, TakeBackSection } from './take-back-section.tsx'
import { countRefused, countsOf } from './tell-counts.ts'
import { lookDifferences } from '../../../core/perkara/differences.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { FileDifferences } from '../compare/read-differences.ts'
import { formatHold, formatSecretRows } from '../account/account-store.ts'
import { isReplaced, isUnconfirmed } from '../store/held-files.ts'
import { formatHeld } from '../account/tell-account.ts'
import { formatUnanswered } from '../check/sheet-checks.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Pending } from '../store/find-pending.ts'
import { formatPending, formatRankApproval, type StoredProps, StoredSection } from './stored-section.tsx'
import { withOwnTitles } from '../../../platform/lib/words/village-wording.ts'

export const IMPOR = '/petugas/impor'
const TITLE = 'Impor daftar'

/** Officers who upload files, and the administrators of the regency. */
export function mayRead(actor: Actor): boolean {
  return mayImport(actor) || actor.peran === 'admin_kabkota'
}

const STATE_WORDS: Readonly<Record<Stage, string>> = {
  disusun: 'Menunggu Anda: apa isi kolomnya',
  diperiksa: 'Sedang diperiksa',
  ditinjau: 'Sudah diperiksa, belum disimpan',
  disimpan: 'Sedang disimpan',
  selesai: 'Selesai',
  ditolak: 'Belum bisa dibaca',
  ditarik: 'Ditarik kembali',
}

/** The state of a file whose officer has left before it was stored whole. */
const LEFT = 'Terhenti: menunggu petugas lain'

function tellState(impor: Impor, isLeft: boolean, pending: readonly Pending[], tarik?: Tarik | null): string {
  if (isLeft) return LEFT
  if (findAstray(impor)) return impor.tujuan === 'usulan' ? 'Menunggu admin' : 'Bukan untuk register'
  if (impor.tahap === 'ditarik' && impor.tujuan === 'usulan' && impor.jumlah === 0 && impor.susunan?.jenis)
    return 'Sudah diambil admin'
  // such as a reading that another has replaced before it was stored
  if (impor.tahap === 'ditarik' && impor.selesai_at === null && impor.kursor === 0)
    return say('berkas_ditutup')
  if (tarik && impor.tahap === 'selesai')
    return tarik.menentukan ? 'Sedang ditarik kembali' : 'Diminta ditarik: menunggu petugas kedua'
  if (impor.tahap === 'selesai' && isUnconfirmed(impor))
    return impor.susunan?.baris_ditahan
      ? 'Tersimpan, ada usulan yang ditahan'
      : 'Tersimpan, bantuannya ditahan'
  if (impor.tahap === 'selesai' && isReplaced(impor)) return 'Bacaan lama, sudah diganti'
  if (pending.length > 0) return formatPending(pending, impor)
  if (impor.tahap === 'selesai' && hasStoredNothing(impor)) return 'Tidak ada baris yang disimpan'
  return isStuck(impor) ? 'Terhenti karena gangguan' : STATE_WORDS[impor.tahap]
}

/** A row about somebody dead or gone is in neither count, but among the differences. */
function hasStoredNothing({ jumlah_tersimpan, jumlah_diperbarui, ringkasan }: Impor): boolean {
  const { tak_ada: _unknown, ...counts } = ringkasan?.counts ?? {}
  return jumlah_tersimpan + jumlah_diperbarui === 0 && !Object.values(counts).some(Boolean)
}

interface DaftarProps extends Omit<UploadProps, 'at'> {
  context: PageContext
  baris: readonly Impor[]
  /** Files that are not stored whole, and whose officer has left. */
  left: readonly string[]
  tarikList: readonly Tarik[]
  pending: ReadonlyMap<string, readonly Pending[]>
}

/** The upload form, and the uploaded files. */
export function DaftarImporPage({ context, baris, left, tarikList, pending, ...form }: DaftarProps) {
  return (
    <Page context={context} judul={TITLE} kembali="/petugas">
      <h1 class="govuk-heading-l">{TITLE}</h1>
      <UploadForm at={IMPOR} {...form} isVillage={context.service?.desa !== undefined} />
      <p class="govuk-body">
        <a class="govuk-link" href={`${IMPOR}/susunan`}>
          Susunan kolom yang dikenal kantor ini
        </a>
      </p>
      {baris.length > 0 && (
        <Table
          caption="Berkas terakhir"
          head={['Berkas', 'Dikirim', 'Keadaan'].map((text) => ({ text }))}
          rows={baris.map((impor) => [
            {
              text: (
                <a class="govuk-link" href={`${IMPOR}/${impor.impor_id}`}>
                  {impor.nama_berkas}
                </a>
              ),
            },
            { text: formatTanggal('id', dateOf(impor.created_at)) },
            {
              text: tellState(
                impor,
                left.includes(impor.impor_id),
                pending.get(impor.impor_id) ?? [],
                tarikList.find((one) => one.impor_id === impor.impor_id),
              ),
            },
          ])}
        />
      )}
    </Page>
  )
}

interface ImporProps extends StoredProps {
  astray: { kind: string; mayGoOn: boolean } | null
  context: PageContext
  penolakan: Refusal | null
  /** The findings; null while the file is still being processed. */
  groups: readonly FindingGroup[] | null
  /** Its account in sentences. */
  told: readonly string[]
  /** Those whom the register has and the list lacks. */
  missing: readonly Section[]
  differences: FileDifferences
  /** The first families, while nothing is stored. */
  families: readonly Family[]
  /** This officer may correct the rows of the file. */
  mayMend: boolean
  mayDecide: boolean
  mayReread: boolean
  mayHandOver: boolean
  /** Who sent it has left, so the administrator chooses who continues. */
  isLeft: boolean
  mayTakeBack: boolean
  /** Null for proposals, and for a file that is not stored. */
  takeBack: TakeBack | null
  /** What it mended in records that were stored before. */
  ralat: readonly RalatGroup[]
  mayOpenPeople: boolean
  /** The officer has just sent a file that they had sent before. */
  isAgain: boolean
  /** Another officer has the file stored: this one has sent it, and it says who is in the register. */
  isForOther: boolean
}

/** The progress of an import, the result for its rows, and the file to download. */
export function ImporPage(props: ImporProps) {
  const { context, impor, penolakan, isLeft, mayTakeBack, takeBack, pending } = props
  const { nama_berkas, tahap, impor_id } = impor
  const at = `${IMPOR}/${impor_id}`
  const counts = countsOf(impor, props.account)
  return (
    <Page context={context} judul={nama_berkas} kembali={IMPOR}>
      <h1 class="govuk-heading-l">{nama_berkas}</h1>
      {tahap === 'ditinjau' && <ApproveText {...props} />}
      <SummaryList
        rows={[{ key: 'Keadaan', value: tellState(impor, isLeft, pending, takeBack?.tarik) }, ...counts]}
      />
      {impor.baris_rahasia && <InsetText>{formatSecretRows(impor, props.account).join(' ')}</InsetText>}
      <Held {...props} />
      {!takeBack?.tarik?.menentukan && <Said {...props} />}
      {takeBack && <TakeBackSection {...takeBack} at={IMPOR} impor={impor} />}
      {penolakan && <RefusalText penolakan={penolakan} />}
      {props.astray && <Astray at={at} {...props.astray} />}
      {tahap === 'disusun' && !props.astray && (
        <p class="govuk-body">
          Ada yang perlu Anda pastikan dahulu tentang isi berkas ini.{' '}
          <a class="govuk-link" href={`${at}/kolom`}>
            Pastikan kolomnya
          </a>
          , lalu berkasnya diperiksa. Belum ada yang disimpan.
        </p>
      )}
      {isOpen(impor) && <Running impor={impor} isLeft={isLeft} />}
      {impor.dihapus_pada && !penolakan && <Erased />}
      <Sections sections={[...lookDifferences(props.differences), ...props.missing]} />
      <Sections sections={lookAccount(props.account, props.told, impor.susunan)} />
      {props.mayReread && <RereadLink at={at} />}
      <Families families={props.families} />
      {['ditinjau', 'disimpan', 'selesai'].includes(tahap) && (
        <p class="govuk-body">
          {impor.tujuan === 'usulan'
            ? 'Hasil per baris, dengan yang perlu diperbaiki dan nomor tiket setiap orang:'
            : 'Hasil per baris, dengan yang perlu diperbaiki:'}{' '}
          <a class="govuk-link" href={`${at}/hasil.xlsx`}>
            unduh .xlsx
          </a>{' '}
          atau{' '}
          <a class="govuk-link" href={`${at}/hasil.csv`}>
            unduh CSV
          </a>
          . Isinya data pribadi; setiap pengunduhan dicatat.
        </p>
      )}
      <Outcome {...props} at={at} />
      {mayTakeBack && !isReplaced(impor) && <AfterUsulan impor_id={impor_id} />}
    </Page>
  )
}

function Held({ impor, mayReread, mayHandOver, mayTakeBack, account }: ImporProps) {
  const { susunan, tahap } = impor
  const checked =
    account && tahap !== 'ditarik'
      ? [...formatHeld(account), ...(susunan ? formatUnanswered(account, susunan) : [])]
      : []
  const text = [...formatHold(impor), ...checked].join(' ')
  if (!text) return null
  return (
    <InsetText>
      {text}{' '}
      {(isUnconfirmed(impor) || checked.length > 0) && mayReread && (
        <a class="govuk-link" href={`${IMPOR}/${impor.impor_id}/kolom`}>
          Jawab pertanyaannya
        </a>
      )}
      {isReplaced(impor) && mayTakeBack && (
        <a class="govuk-link" href={`${IMPOR}/takeBackImpor?impor_id=${impor.impor_id}`}>
          Tarik kembali bacaan ini
        </a>
      )}
      {mayHandOver && (
        <a class="govuk-link" href={`${IMPOR}/handOverImpor?impor_id=${impor.impor_id}`}>
          Serahkan kepada rekan pengirimnya
        </a>
      )}
    </InsetText>
  )
}

function Erased() {
  return (
    <p class="govuk-body">
      Berkas ini ditulis ulang karena data seseorang di dalamnya dihapus. Baris orang lain tetap ada. Angka di
      halaman ini masih menghitung berkas aslinya.
    </p>
  )
}

function AfterUsulan({ impor_id }: Pick<Impor, 'impor_id'>) {
  return (
    <>
      <p class="govuk-body">
        Berikutnya:{' '}
        <a class="govuk-link" href="/petugas/usulan/listUsulan">
          masukkan usulannya ke daftar awal desa
        </a>
        , yang dibahas musyawarah.
      </p>
      <p class="govuk-body">
        Salah berkas? Selama usulannya belum masuk daftar awal desa, Anda bisa{' '}
        <a class="govuk-link" href={`${IMPOR}/takeBackImpor?impor_id=${impor_id}`}>
          menariknya kembali
        </a>
        .
      </p>
    </>
  )
}

/** "Nothing to mend" is said only when no earlier record needs a look either. */
function Outcome({
  at,
  groups,
  mayMend,
  mayDecide,
  ralat,
  mayOpenPeople,
  account,
}: ImporProps & { at: string }) {
  const hasFindings = groups !== null && (groups.length > 0 || ralat.length === 0)
  return (
    <>
      <RalatSection groups={ralat} mayOpen={mayOpenPeople} />
      {hasFindings && (
        <Findings at={at} groups={groups} mayMend={mayMend} mayDecide={mayDecide} account={account} />
      )}
    </>
  )
}

function Said(props: ImporProps) {
  const { impor, isAgain } = props
  return (
    <>
      {isAgain && (
        <InsetText>
          {`Berkas yang sama sudah Anda kirim pada ${formatTanggal('id', dateOf(impor.created_at))}, dan ini hasilnya. Mengirimnya lagi tidak mengubah apa-apa.`}
        </InsetText>
      )}
      {impor.tahap === 'selesai' && <StoredSection {...props} />}
    </>
  )
}

/** What happens with a file that is not stored whole. A script shows by itself how far that is. */
function Running({ impor, isLeft }: { impor: Impor; isLeft: boolean }) {
  const { impor_id, kursor, jumlah, tahap } = impor
  // the cursor is a row's number, so it also counts titles, heads and blank rows
  const done = Math.min(jumlah, Math.max(0, kursor - (impor.susunan?.baris_judul ?? 1)))
  if (isLeft)
    return (
      <p class="govuk-body">
        Yang mengirim berkas ini tidak lagi bertugas. Yang sudah disimpan tetap ada.{' '}
        <a class="govuk-link" href={`${IMPOR}/handOverImpor?impor_id=${impor_id}`}>
          Pilih siapa yang meneruskan
        </a>
        , lalu sisanya disimpan.
      </p>
    )
  if (isStuck(impor))
    return (
      <p class="govuk-body">
        Berkas ini belum tersimpan seluruhnya: pekerjaannya terhenti karena gangguan di server, dan akan
        dicoba lagi. Yang sudah disimpan tetap ada. Bila keadaannya tidak berubah dalam satu jam, beri tahu
        pengelola Setara, dengan nomor impor {impor_id}. Simpan berkas aslinya.
      </p>
    )
  return (
    <p class="govuk-body" data-follow="">
      {tahap === 'diperiksa' && jumlah > 0 && `${formatAngka('id', jumlah)} baris sudah dibaca. `}
      {tahap === 'disimpan' && (
        <>
          <progress value={done} max={jumlah} aria-label="Kemajuan" />{' '}
          {`${formatAngka('id', done)} dari ${formatAngka('id', jumlah)} baris. `}
        </>
      )}
      {tahap === 'diperiksa'
        ? 'Berkas Anda sudah diterima, dan belum ada yang disimpan darinya. Halaman ini boleh ditutup; lihat hasilnya nanti.'
        : 'Berkas Anda sudah diterima. Halaman ini boleh ditutup.'}{' '}
      <a class="govuk-link" href={`${IMPOR}/${impor_id}`}>
        Lihat kemajuannya
      </a>
    </p>
  )
}

/** When more than this share of a file can't be stored, something is wrong with the whole file. */
const MANY = 0.1

const IF_STORED: Readonly<Record<Impor['tujuan'] | 'pergi', string>> = {
  pergi: 'Bila disimpan, kabar tentang orang yang sudah tercatat menjadi tugas verifikator.',
  register:
    'Bila disimpan, orang baru masuk register dan data yang kosong dilengkapi. Alamat di desa yang sama bisa langsung diganti menurut berkas. Perubahan lain pada data orang menjadi tugas verifikator.',
  desil: 'Bila disimpan, desilnya dicatat pada keluarga yang sudah ada.',
  usulan:
    'Berkas ini menyebut orang yang sudah tercatat. Usulannya disimpan sesudah pengirimnya melihat perbedaannya.',
}

/** What storing the file would do; nothing is stored before an officer says so. */
function ApproveText({
  impor,
  account,
  differences,
  isForOther,
  mayReread,
  mayOpenPeople: maySend,
}: ImporProps) {
  const { impor_id, tujuan, terdaftar_sejak, jumlah } = impor
  // a row that waits for an answer is no sign of damage
  const refused = countRefused(impor, account) - (account?.people?.menunggu ?? 0)
  const isProposed = tujuan === 'usulan'
  const ranks = formatRankApproval(impor, account)
  const isGone =
    (isListOfGone(impor) && !account?.people?.disimpan) ||
    (account?.people?.bukan_penduduk === jumlah && !account.unclear)
  if (refused === jumlah && hasStoredNothing(impor) && !account?.unclear)
    return (
      <InsetText>
        {jumlah === 0
          ? 'Dengan bacaan ini, berkasnya tidak memuat seorang pun. Tidak ada yang disimpan.'
          : 'Tidak ada baris yang bisa disimpan dengan bacaan ini. Sebabnya ada di bawah.'}{' '}
        {mayReread && (
          <a class="govuk-link" href={`${IMPOR}/${impor_id}/kolom`}>
            Ubah cara berkas dibaca
          </a>
        )}
      </InsetText>
    )
  // a register's questions can still be answered after storing
  const isAsked = isProposed && differences.lines.some((line) => line.isAsked)
  return (
    <InsetText>
      {refused > jumlah * MANY && (
        <p class="govuk-body">
          {`${formatAngka('id', refused)} dari ${formatAngka('id', jumlah)} baris belum bisa disimpan. Bila Anda tidak menduganya, periksa dahulu cara berkas dibaca, dan bandingkan dengan aslinya.`}
        </p>
      )}
      <p class="govuk-body">
        {`Belum ada yang disimpan. Periksa hasilnya di bawah. ${withOwnTitles(IF_STORED[tujuan === 'register' && isGone ? 'pergi' : tujuan])}`}
        {ranks && ` ${ranks}`}
        {terdaftar_sejak !== null && ' Berkas ini juga menetapkan siapa yang ada dalam DTSEN.'}
        {isForOther && ' Karena itu petugas lain yang menyimpannya. Ia melihatnya di halaman pertamanya.'}
      </p>
      {isAsked && maySend && (
        <p class="govuk-body">
          <a class="govuk-button" href={`${IMPOR}/answerImpor?impor_id=${impor_id}`}>
            Pastikan orangnya dahulu
          </a>
        </p>
      )}
      {(isProposed ? maySend : !isForOther) && (
        <form method="post" action={`${IMPOR}/${isProposed ? 'confirmImpor' : 'approveImpor'}`}>
          <input type="hidden" name="peristiwa_id" value={randomUUID()} />
          <input type="hidden" name="impor_id" value={impor_id} />
          <button class={isAsked ? 'button quiet' : 'button send'}>
            {isProposed ? 'Simpan usulannya' : 'Simpan ke register'}
          </button>
        </form>
      )}
    </InsetText>
  )
}

function RefusalText({ penolakan }: { penolakan: Refusal }) {
  return (
    <InsetText>
      <p class="govuk-body">{tellRefusal(penolakan)}</p>
      <p class="govuk-body">{penolakan.langkah}</p>
      <p class="govuk-body">
        Tidak ada yang disimpan dari berkas ini.{' '}
        <a class="govuk-link" href={`${IMPOR}/contoh.xlsx`} download>
          Unduh berkas contoh
        </a>
      </p>
    </InsetText>
  )
}
