import { wordSet } from '../../platform/lib/text/everyday.ts'

/** Words around violence and suicide, in Indonesian, Javanese, Sundanese and English. `_` joins two words. */
export const VIOLENCE_AND_DESPAIR_WORDS = wordSet(`
  bunuh_diri gantung_diri ngendat nggantung akhiri mengakhiri ngakhiri bundir pengen_mati ingin_mati mau_mati
  pengin_mati mending_mati baik_mati mati_aja mati_saja mati_wae hayang_paeh hayang_maot nyusul menyusul putus_asa
  suicide kill_myself nyayat menyayat silet bunuhdiri bunuh_dri gantung ngagantung gantungan kendat nglalu nelasan
  maehan_maneh mateni_awak pengen_mt pgn_mati pingin_mati pengen_modar kepengin_mati hoyong_maot mati_bareng
  mati_bersama mati_sisan mau_mampus nyilet sayat sayatan iris ngiris self_harm selfharm suicidal end_it
  die_together pungkasi mungkasi nekat nekad gelap_mata bisikan tanpa_saya tanpa_sy tanpa_aku lenyap musnah
  dikubur akhirat mayat perpisahan selamat_tinggal depresi without_me goodbye tanpa_abdi tanpa_kulo tanpa_kula
  tanpo_aku tanpa_gue menghilang ngilang ngaleungit liang kafan mori nisan jasad alam_baka ajal dipundhut dipundut
  dijemput_tuhan diambil_tuhan yang_kuasa yg_kuasa pergi_jauh pergi_selamanya tidur_selamanya udahan
  selesaikan_semua surat_terakhir pesan_terakhir malam_terakhir hari_terakhir pernah_lahir disappear gone funeral
  grave kdrt dipukul dipukuli dipukulin mukul mukulin memukul digebuk digebukin digebuki dihajar ditampar
  ditendang dicekik disiksa dianiaya diantemi dikaplok dijotos diteunggeul diteunggeulan digebugan dijambak
  disundut dibanting dicambuk lebam memar babak bonyok main_tangan beat beats beaten hits abuse hajar ngehajar
  gebuk gebug tampar nampar tendang nendang cekik cekek nyekek siksa nyiksa aniaya antem ngantemi kaplok ngaplok
  jotos tonjok tinju ditinju teunggeul neunggeul jambak sundut dislomoti cambuk pecut dipecut sabet disabet
  diinjak diidak ditincak diseret disered dilempar dibalang dibaledog dijedotin dibenturkan dibentusno dijoroke
  dijorokin disuntrungkeun dipelintir dipatahin dipatahkan dicubit dicubiti diciweli dijiwit diciwit disetrika
  disiram ditempeleng ditampiling dicabok ditajong digampar dikepruk digepuki dipulosoro dipilara disakiti
  nyakitin menyakiti dinyenyeri dilarani dikasari dikeroyok dibacok ditusuk ditikam dikadek ngadek dicelakai
  dilukai baku_pukul dapa_pukul dilacuik ditokok ringan_tangan ngamuk mengamuk amuk kekerasan hurts hurt hit
  hitting punched kicked slapped strangled choked violent violence abusive diperkosa perkosa dicabuli dilecehkan
  diraba digerayangi dipaksa dipasung pasung dirantai dikurung disekap diikat dikerangkeng majikan kabur melarikan
  minggat dibunuh bunuh dipateni golok parang pisau celurit raped locked ngungsi mengungsi lindungi berlindung
  rumah_aman selamatkan mlayu lumpat sembunyi ngumpet ndelik nyumput teriak berteriak jerit menjerit jejeritan
  bengok gogorowokan ampun pelaku mabuk mabok mendem preman rentenir penagih debt_collector shelter escape
  screaming drunk diancam ancam ngancam mengancam ancaman takut wedi sieun threat threatens afraid diincar diteror
  teror intimidasi diintimidasi ketakutan ajrih gemetar trauma dihabisi habisi threatened scared cabul lecehkan
  pelecehan raba meraba ngeraba gerayang grepe dipegang_pegang diremas dicium disetubuhi digauli ditiduri dinodai
  dihamili dirogahala digadabah disodomi kemaluan alat_vital payudara telanjang bugil buka_baju ngladeni
  ngalayanan hidung_belang pelacur psk germo mucikari ngamar tidur_bareng masuk_kamar vcs sebar_foto sebar_video
  dikawinkan dinikahkan kawin_paksa rape molested touches sex naked rante kurung sekap dikonci digembok ditali
  ditaleni dicancang dicangcang dibanda kerangkeng dikandangin dibalok dikerem sandera disandera nyandera diculik
  culik boleh_keluar boleh_pulang bisa_pulang scam kamboja myanmar tekong diperdagangkan guarded chained captive
  passport kidnapped trafficked peso lading clurit bedog kapak kampak linggis sabuk gesper ikat_pinggang senapan
  pistol badik air_keras knife machete gun racun baygon tali tambang jembatan rel pamit wasiat menyerah nyerah
  selamanya nyawa dunia hampa sia_sia benalu beban_keluarga jadi_beban titip nitip maafkan maafin nyusahin
  menyusahkan berguna gunanya hopeless worthless burden pills rope kasar tiri cemburu dimarahin dimarahi dibentak
  diusir tidak_kuat ga_kuat gak_kuat tdk_kuat teu_kiat ora_kuat`)

/** Words around illness, accidents, hunger and weariness. */
export const DISTRESS_WORDS = wordSet(`
  darurat gawat igd ugd sekarat kritis ambulan ambulans kecelakaan tabrakan ketabrak pendarahan perdarahan pingsan
  semaput kapiuhan kejang kejet step sesak sesek eungap stroke jantung ketuban keracunan dipatok digigit kesetrum
  tenggelam kebakar koma pucat biru membiru dehidrasi unconscious bleeding breathe seizure kelenger pingsang
  kolaps ambruk ngajoprak ngagoler terkapar tergeletak menggigil menggigau mengigau ngigau ngorok megap ngos
  tersengal mengi bengek engap sakaratul sakratul naza kaku kelojotan mendelik melotot berbusa busa mbusa budah
  pelo cadel mencong perot merot bengo balelol kunang berkunang linglung keringat_dingin kesang_tiis kringet_adem
  sungsang ngeden mengejan ari_ari tali_pusat plasenta keguguran gumpalan bukaan kontraksi mules eklamsia
  overdosis tersedak keselek kabesekan oksigen nadi dibangunkan dibangunin digugah digeuingkeun faint fainted
  convulsing choking labour labor gasping unresponsive collapsed wake_up poisoned overdose kebakaran terbakar
  kobong kahuruan meledak banjir hanyut longsor gempa tertimbun ketiban roboh evakuasi fire flood trapped api geni
  seuneu asap ambrol ambrug rubuh runtuh rugrug kaurug keurugan urug nimbun timbun reruntuhan terkepung terjebak
  kejebak terendam kerendam caah bandang lahar erupsi tsunami puting_beliung perahu sar damkar landslide
  earthquake rescue darah getih napas nafas ambegan dada muntah mutah utah demam panas lemas lemes luka bengkak
  sadar bibir perut mencret diare melahirkan lahiran babaran ngalahirkeun blood fever chest ambekan napase
  jantungnya ulu_hati tenggorokan tikoro leher gulu beuheung sirah endas mastaka weteng beuteung patuangan
  panangan lambe biwir mata mripat panon wajah muka beungeut badan kulit kuku lidah tensi gula_darah dingin tiis
  anyep nyeri kesakitan merintih pain vomiting breathing lips racun baygon potas tali tambang loncat lompat terjun
  rel jembatan pestisida obat_tidur pil tablet obat_nyamuk obat_hama obat_tikus racun_tikus roundup gramoxone
  insektisida portas sianida pemutih wipol dadung dhadhung jerat simpul blandar kusen kereta sepur jurang tebing
  tower menara sumur sungai walungan waduk laut nyebur njegur ngagebruskeun luncat mlumpat anjlok cutter pills
  rope poison bridge jump hidup idup urip hirup dunia donya nyawa life live living gesang iduik idop kahirupan
  kehidupan bernapas dunya ndonya alam masa_depan harapan pangharepan alive world future hope capek cape lelah
  kesel bosan bosen kuat sanggup nyerah menyerah beban guna gunanya percuma pamit wasiat selamanya titip tired
  burden pasrah kiyat kiat kuwat sumerah buntu hampa gelap poek peteng sia_sia berguna gunane nyusahin menyusahkan
  ngerepotin merepotkan ngrepoti ngariweuhkeun benalu benci maafkan maafin ampuni hampura pangapura nitip
  ikhlaskan nangis menangis ceurik murung melamun ngalamun mengurung stres stress frustasi tertekan penderitaan
  menderita hopeless worthless useless exhausted sorry forgive makan mangan madang maem dahar nedha tuang emam
  nasi sego sangu kejo masak susu eat eaten food mkn dimakan dipangan didahar diteda nedho dhahar neda barangdahar
  sarapan sesuap sebutir kendil panci periuk dandang dapur pawon tungku hawu kompor ngebul berasap ngliwet liwet
  nanak bubur tajin garam uyah singkong ubi daun sagu makanan panganan lauk asi menyusui meal meals pot milk feed
  lapar laper kelaparan luwe ngelih keluwen kaliren kalaparan hungry starving air_putih puasa keroncongan kempong
  perut_kosong weteng_kosong ganjal diganjal nahan_lapar minum_air ngombe_banyu cai_herang cai_wungkul air_gula
  sisa_makanan ngais mengais mulung_makanan kurus kuru begang tinggal_tulang gizi_buruk busung kelaperan lapa
  litak starve starved empty hunger sendirian sebatang terlantar telantar ditelantarkan ditinggal dewekan piyambak
  nyalira sorangan lumpuh merawat alone abandoned dibuang ditinggalkan ditinggalke ditilar dikantun keurus terurus
  ngopeni diopeni ngrumat ngarawat nyuapin menjenguk nengok ngompol kotoran kotorannya pesing kasur terbaring
  tergolek pikun buta emperan kolong gubuk pos_ronda bedridden paralysed paralyzed neglected nobody jatuh jatoh
  terjatuh tibo dhawah labuh ragrag geubis tigubrag kepleset terpeleset tisoledat kecebur tercebur kecemplung
  kejegur tikecebur tikerelep kelelep keli kintir palid terseret ketimpa tertimpa katinggang kerubuhan kejatuhan
  tertindih kejepit terjepit kelindes terlindas keserempet ditabrak katabrak tabrak kacilakaan cilaka kebacok
  kesabet tertusuk ketusuk kena_mesin gergaji tersiram kesiram air_panas minyak_panas melepuh tersengat disengat
  dientup diseureud tawon lebah odeng ular ulo oray kobra kalajengking buaya rabies kesamber petir setrum
  minyak_tanah jamur oplosan fell drowning drowned crash accident snake bitten burned burnt electrocuted berdarah
  darahnya bocor robek sobek menganga patah_tulang patah_kaki patah_tangan tulang remuk tatu raheut bareuh abuh
  bernanah nanah belatung membusuk menghitam benjol bilur bekas_luka bekas_ikat sundutan lecet babak_belur
  biru_biru ngucur mengucur mancur wound injured injury bruise bruises swollen cepat cepet cepetan segera buruan
  enggal gancang ndang mendadak ujug dadakan terus_terusan makin tambah_parah parah urgent quickly hurry suddenly
  sakit luluasan kemasukan cuma_air dijual dikunci lari dilarang hotel tiada`)
