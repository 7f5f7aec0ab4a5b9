import { Select, type SelectItem } from '../../../platform/web/components/select/select.tsx'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { columnWords } from '../read/column-names.ts'
import { isWordColumn } from '../read/word-columns.ts'
import { choicesOf } from '../read/words.ts'
import type { Waiting } from '../susunan/arrange-impor.ts'
import { wordField } from './susunan-form.ts'
import { VillageField } from './village-field.tsx'

/** More would not fit on a page; after these are answered, the next ones are shown. */
const MOST_ASKED = 40

/** One question for each word and each name of a village that is not understood, whatever the number of its rows. */
export function WordFields({ waiting, villages }: { waiting: Waiting; villages: readonly SelectItem[] }) {
  const { account, susunan } = waiting
  const rows = (jumlah: number) => `${formatAngka('id', jumlah)} baris.`
  const answered = Object.entries(susunan.kata ?? {}).flatMap(([kolom, words]) =>
    Object.entries(words).map(([kata, arti]) => ({ kolom, kata, arti, hint: '' })),
  )
  const open = account.words
    .filter(({ kolom, kata }) => !answered.some((one) => one.kolom === kolom && one.kata === kata))
    .toSorted((a, b) => b.jumlah - a.jumlah)
    .map(({ kolom, kata, jumlah, akibat }) => ({
      kolom,
      kata,
      arti: '',
      hint: `${rows(jumlah)} Bila dibiarkan: ${akibat}`,
    }))
  const chosen = new Map(Object.entries(susunan.desa ?? {}))
  const places = new Set([...chosen.keys(), ...account.places.slice(0, MOST_ASKED).map(({ kata }) => kata)])
  return (
    <>
      {[...answered, ...open.slice(0, MOST_ASKED)].map(({ kolom, kata, arti, hint }) => (
        <Select
          label={{ children: `${columnWords(kolom)}: apa arti "${kata}"?` }}
          hint={hint === '' ? undefined : { text: hint }}
          name={wordField(kolom, kata)}
          items={[
            { value: '', text: 'belum tahu, biarkan' },
            ...(isWordColumn(kolom) ? choicesOf(kolom) : []).map(({ value, label }) => ({
              value,
              text: label,
              isSelected: value === arti,
            })),
          ]}
        />
      ))}
      {open.length > MOST_ASKED && (
        <p class="govuk-body">Masih ada kata lain. Jawab yang ini, lalu tekan "Lihat lagi hasilnya".</p>
      )}
      {[...places].map((kata) => (
        <VillageField
          label={`Desa mana yang dimaksud "${kata}"?`}
          name={wordField('desa', kata)}
          villages={villages}
          value={chosen.get(kata) ?? ''}
        />
      ))}
    </>
  )
}

/** Sheets, hidden rows and card numbers where the file has such; the order of dates; the list of relations. */
export function ReadingFields({ waiting }: { waiting: Waiting }) {
  const { layout, guess, susunan, account, kamus } = waiting
  const lists = layout.sheets.flatMap(({ sheet, head }, n) => (head ? [{ ...sheet, n }] : []))
  return (
    <>
      {(lists.length > 1 ? lists : []).map(({ nama, isHidden, n }) => (
        <YesOrNo
          label={`Lembar ${isHidden ? 'tersembunyi ' : ''}"${nama}"`}
          name={`lembar.${n}`}
          isYes={susunan.lembar?.includes(n)}
          words={['tidak dibaca', 'dibaca']}
        />
      ))}
      {(account.rows.tersembunyi ?? 0) + account.hidden > 0 && (
        <YesOrNo
          label="Baris yang tersembunyi, misalnya oleh saringan"
          name="tersembunyi"
          isYes={susunan.tersembunyi}
          words={['tidak dibaca', 'ikut dibaca']}
        />
      )}
      {(guess.hasCardGaps || susunan.kk_turun === true) && (
        <YesOrNo
          label="Orang yang nomor KK-nya kosong"
          name="kk_turun"
          isYes={susunan.kk_turun}
          words={['tidak punya KK', 'ikut KK di atasnya']}
        />
      )}
      <YesOrNo
        label="Tanggal di berkas ini ditulis"
        name="bulan_dulu"
        isYes={susunan.bulan_dulu}
        words={['hari dulu: 31/12/1980', 'bulan dulu: 12/31/1980']}
      />
      <Select
        label={{ children: 'Angka pada hubungan keluarga' }}
        name="kamus"
        items={[
          { value: 'siak', text: 'seperti Kartu Keluarga: 3 istri, 4 anak', isSelected: kamus === 'siak' },
          {
            value: 'dtks',
            text: 'seperti daftar DTKS: 2 istri atau suami, 3 anak',
            isSelected: kamus === 'dtks',
          },
        ]}
      />
    </>
  )
}

interface YesOrNoProps {
  label: string
  name: string
  isYes: boolean | undefined
  words: readonly [no: string, yes: string]
}

function YesOrNo({ label, name, isYes = false, words: [no, yes] }: YesOrNoProps) {
  const items = [
    { value: '', text: no, isSelected: !isYes },
    { value: 'ya', text: yes, isSelected: isYes },
  ]
  return <Select label={{ children: label }} name={name} items={items} />
}
