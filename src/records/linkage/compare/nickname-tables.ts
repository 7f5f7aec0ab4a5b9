/**
 * Nicknames with the names that they stand for on identity cards, in canonical form. They are
 * weak evidence: they have their own level, whose weight is learned. Other nicknames are learned from the data
 * (learn-nicknames.ts).
 */
export const SEBUTAN_NAMA: readonly (readonly [string, string])[] = `
  wawan hermawan setiawan kurniawan gunawan darmawan
  iwan setiawan kurniawan hermawan gunawan
  asep aa atep
  ujang jajang
  budi budiman budiono budianto
  joko jatmiko
  yanto suyanto haryanto sugiyanto
  yono suyono haryono sugiyono
  yanti suryanti haryanti damayanti
  yati suryati hayati rohayati
  tini kartini sutini hartini
  tono hartono sutono
  dedi dedeh
  agus agustinus
  ani suryani handayani
  ida faridah rosidah
  iis istikomah aisyah
  ipah syarifah latifah
  ijah khadijah
  minah aminah
  ripin arifin
  mat muhamad ahmad
  mamat muhamad rahmat
  udin burhanudin jamaludin komarudin saefudin
  yusup yusuf
  nana suryana sumarna
  eti suhaeti nurhayati
  titin kartini
  wati kurniawati setiawati herawati
  yus yohanes yulius
  yan yohanes
  beni benediktus
  ari maria`
  .trim()
  .split('\n')
  .flatMap((line) => {
    const [first = '', ...others] = line.trim().split(' ')
    return others.map((other): [string, string] => [first, other])
  })
