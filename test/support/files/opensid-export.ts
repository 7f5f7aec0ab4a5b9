// biome-ignore format: lists of words
const [MEN, WOMEN, LAST] = [
  ['Karto', 'Sarwan', 'Dirun', 'Tasim', 'Warso', 'Kusno', 'Rasdi', 'Miarjo', 'Bambang', 'Joko', 'Slamet', 'Teguh', 'Wahyu'],
  ['Satem', 'Darsih', 'Tumini', 'Ruminah', 'Kasiyem', 'Suwarti', 'Narsih', 'Wartem', 'Endang', 'Yuliana', 'Fitri'],
  ['Wanareja', 'Tirtasari', 'Mulyadana', 'Candrawikarta', 'Purwaseja', 'Gunawijaya', 'Sastrapura', 'Bangsadipa', 'Kertamenawi',
    'Jayalaksana', 'Hadisuwito', 'Notoraharjo', 'Prawirodirjo', 'Atmosukarto', 'Wiryosumarto', 'Dwijosaputro', 'Mangunkusumo'],
] as const

/** Invented families of three in Banyumas, as the rows of OpenSID's export of residents. */
export function inventOpenSidRows(families: number) {
  return Array.from({ length: families * 3 }, (_, n) => {
    const [family, member] = [Math.floor(n / 3), n % 3]
    const isWoman = member === 1 || (member === 2 && family % 2 === 0)
    const first = isWoman ? WOMEN : MEN
    const [year, month, day] = [
      ([1950, 1955][member] ?? 1995) + (family % 25),
      1 + (n % 12),
      1 + ((n * 5) % 28),
    ]
    const pad = (value: number, length = 2) => String(value).padStart(length, '0')
    return {
      alamat: '',
      dusun: family % 2 ? 'Krajan' : 'Kalisari',
      rw: '002',
      rt: pad(1 + (family % 4), 3),
      nama: `${first[(family + member * 4) % first.length]} ${LAST[family % LAST.length]}`,
      no_kk: `330216150312${pad(family + 1, 4)}`,
      nik: `330216${pad(day + (isWoman ? 40 : 0))}${pad(month)}${pad(year % 100)}${pad(n + 1, 4)}`,
      sex: isWoman ? '2' : '1',
      tempatlahir: 'Banyumas',
      tanggallahir: `${year}-${pad(month)}-${pad(day)}`,
      agama_id: '1',
      pendidikan_kk_id: '3',
      pekerjaan_id: member === 0 ? '9' : '1',
      status_kawin: member === 2 ? '1' : '2',
      kk_level: ['1', '3'][member] ?? '4',
      warganegara_id: '1',
      cacat_id: '7',
      status_dasar: '1',
    }
  })
}
