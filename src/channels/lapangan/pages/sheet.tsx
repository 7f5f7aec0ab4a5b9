import { kodeOf } from '../../../platform/lib/uuid.ts'
import { blocksOfTask, tellAnswer } from '../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { NewTugas } from '../../../fieldwork/kiriman/tugas/describe-families.ts'
import {
  type Blok,
  INSTRUMEN,
  type Pilihan,
  type Soal,
} from '../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { PERSONAL_QUESTIONS } from '../../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'

/** More options than these are written out by hand. */
const MOST_BOXES = 26
/** Empty rows for people whom the register does not know. */
const NEW_PEOPLE = { kunjungan: 2, bencana: 12, wawancara: 0, cacah: 0, usulan: 8, tawaran: 8 }
/** A listing has many dwellings on one sheet. */
const DWELLINGS = 20

export function listYesNo(soal: Soal): Pilihan[] {
  return [true, false].map((value) => [String(value), tellAnswer(soal, value)])
}

/** The instrument's questions for one task, with room for a pen, in the order of the page that they are typed into. */
export function Sheet({ tugas }: { tugas: NewTugas }) {
  const { tujuan } = tugas.sasaran
  const kode = kodeOf(tugas.tugas_id)
  const names = [
    ...tugas.anggota.map(({ nama }) => nama),
    ...Array.from({ length: NEW_PEOPLE[tujuan] }, () => ''),
  ]
  return (
    <>
      <p>Tanggal: ____________ (pertanyaan versi {INSTRUMEN.versi})</p>
      {blocksOfTask(INSTRUMEN, tugas).map((blok) => {
        if (blok.siapa) return <Who blok={blok} />
        if (blok.isForSome) return <Needs blok={blok} members={tugas.anggota} />
        if (blok.isDtsen && blok.tiap_anggota)
          return <Rows kode={kode} blok={withCodes(blok)} names={names} />
        if (blok.tiap_anggota) {
          const soal = blok.soal.filter((one) => !PERSONAL_QUESTIONS.includes(one))
          return (
            <>
              <Rows kode={kode} blok={{ ...blok, soal }} names={names} />
              <Personal blok={blok} members={tugas.anggota} />
            </>
          )
        }
        if (tujuan === 'cacah')
          return <Rows kode={kode} blok={blok} names={Array.from({ length: DWELLINGS }, () => '')} />
        return <Questions blok={blok} />
      })}
    </>
  )
}

/** Long lists are answered by number. A list that two questions share stands once. */
function withCodes(blok: Blok): Blok {
  const soal = blok.soal.map(({ pilihan = [], ...one }): Soal => {
    const isRepeat = one.nama === 'bidang_usaha'
    const listed = pilihan.flatMap(([nilai, teks]): Pilihan[] =>
      typeof nilai === 'number' ? [[nilai, `${nilai} ${teks}`]] : [],
    )
    return isRepeat ? one : { ...one, pilihan: listed }
  })
  const judul = `${blok.judul} (tulis kodenya, "tidak tahu", atau "menolak")`
  return { ...blok, judul, soal: [{ nama: 'nama_lengkap', teks: 'Nama', jenis: 'teks' }, ...soal] }
}

function Questions({ blok }: { blok: Blok }) {
  return (
    <table>
      <caption>{blok.judul}</caption>
      <tbody>
        {blok.soal.map((soal) => (
          <tr>
            <th scope="row">{soal.teks}</th>
            <td class={soal.jenis === 'teks' ? 'line' : undefined}>
              <Boxes soal={soal} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** What only some members are asked stands under their names. */
function Personal({ blok, members }: { blok: Blok; members: NewTugas['anggota'] }) {
  return (
    <>
      {members.map(({ nama, lewati }) => {
        const soal = blok.soal.filter(
          (one) => PERSONAL_QUESTIONS.includes(one) && !lewati?.includes(one.nama),
        )
        return soal.length > 0 && <Questions blok={{ ...blok, judul: nama, soal }} />
      })}
    </>
  )
}

/** The whole block for each member who has asked, and one line for the others. */
function Needs({ blok, members }: { blok: Blok; members: NewTugas['anggota'] }) {
  const asking = members.filter(({ akomodasi }) => akomodasi)
  const options = blok.soal[0]?.pilihan?.map(([, teks]) => teks).join('; ')
  return (
    <>
      {asking.map(({ nama }) => (
        <Questions blok={{ ...blok, judul: `${blok.judul}: ${nama}` }} />
      ))}
      {asking.length < members.length && (
        <table>
          <caption>{`${blok.judul}${asking.length > 0 ? ' anggota lain' : ''}, bila ada (${options})`}</caption>
          <tbody>
            <tr>
              <th scope="row">{['Nama', ...blok.soal.map(({ teks }) => teks)].join(' · ')}</th>
              <td class="line" />
            </tr>
          </tbody>
        </table>
      )}
    </>
  )
}

/** A line for the names under each thing that the family named. */
function Who({ blok }: { blok: Blok }) {
  const degrees = blok.soal[0]?.pilihan?.map(([, teks]) => teks).join('; ')
  return (
    <table>
      <caption>{`${blok.judul}: tulis nama dan jawabannya (${degrees})`}</caption>
      <tbody>
        {blok.soal.map(({ teks }) => (
          <tr>
            <th scope="row">{teks}</th>
            <td class="line" />
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Boxes({ soal }: { soal: Soal }) {
  const { jenis, pilihan = [] } = soal
  if (jenis === 'foto') return <Box teks="Sudah difoto" />
  const options = jenis === 'ya_tidak' ? listYesNo(soal) : pilihan
  return (
    <>
      {options.map(([, teks]) => (
        <Box teks={teks} />
      ))}
      {jenis === 'banyak' && <Box teks="Tidak ada satu pun" />}
    </>
  )
}

function Box({ teks }: { teks: string }) {
  return (
    <span class="option">
      <span class="box" /> {teks}
    </span>
  )
}

/** One row for each person or dwelling. The options stand once, below the table. */
function Rows({ blok, names, kode }: { blok: Blok; names: readonly string[]; kode: string }) {
  const listed = blok.soal.filter(({ pilihan }) => pilihan && pilihan.length <= MOST_BOXES)
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={`${blok.judul} ${kode}`}>
      <table class="grid">
        <caption>{blok.judul}</caption>
        <thead>
          <tr>
            {blok.soal.map(({ teks }) => (
              <th scope="col">{teks}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((nama) => (
            <tr>
              {blok.soal.map((soal) => (
                <td>{soal.nama === 'nama_lengkap' && nama}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {listed.map(({ teks, pilihan = [] }) => (
        <p class="hint">{`${teks}: ${pilihan.map(([, one]) => one).join('; ')}.`}</p>
      ))}
    </div>
  )
}
