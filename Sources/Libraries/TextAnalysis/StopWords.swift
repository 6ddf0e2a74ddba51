/// Stop word lists: lowercase words too common to index, such as articles, pronouns, prepositions,
/// conjunctions and auxiliary verbs.
public enum StopWords {
  /// The stop words of a language, in UTF-8.
  public static func of(_ language: Language) -> Set<[UInt8]> { sets[language] ?? [] }

  /// The stop words of a language that has no ``Language`` case; empty if there is no such list.
  public static func named(_ name: String) -> Set<[UInt8]> {
    Set((others[name] ?? "").split(whereSeparator: \.isWhitespace).map { Array($0.utf8) })
  }

  /// Lucene's list for English, which is shorter than Snowball's.
  public static let luceneEnglish = Set(
    """
    a an and are as at be but by for if in into is it no not of on or such that the their then there
    these they this to was will with
    """.split(whereSeparator: \.isWhitespace).map { Array($0.utf8) })

  private static let others: [String: String] = [
    "arabic": "من في على و فى يا عن مع ان هو هذا والتى كما لها منذ وقد ولا هناك وقال وكان قال",
    "bulgarian": """
    а ако ала без беше би бил в вие ви все го да дали до докато е за и или им има как като
    """,
    "catalan": "a al amb de del el els en i la les no o per que qui se un una uns unes",
    "czech": """
    a aby ale ani až být co do i jako je jen jeho jsem jsou k kde když na nebo o od po pod
    pokud pro proto s se tak také to v ve však z za že
    """,
    "estonian": "ja ei on et kui või aga ka ning see ta ma sa me te nad oli olid",
    "galician": """
    a ao as da das de do dos e en mais na nas no nos o os para pero por que se un unha
    """,
    "greek": "ο η το οι τα του τησ των τον την και κι αν να με σε στο στη απο για που δεν θα",
    "hindi": "और का की के को में है हैं से पर यह वह था थे एक इस कि जो नहीं भी तो ही",
    "irish": "a ag agus an ar as ba de do go i in is le na ná ní nó sa san sé sí",
    "latvian": "un ir no uz ar par pie kā bet vai tas tā kas ka arī nav lai",
    "lithuanian": "ir yra iš į su kad kaip bet ar tai jis ji ne apie prie",
    "persian": "و در به از كه این را با است براي آن یک خود تا بر یا هم",
    "sorani": "و کە ی کرد ئەوەی سەر دوو هەروەها لە بە بۆ لەگەڵ",
    "thai": "และ ที่ ของ ใน ก็ ได้ จะ ว่า ให้ มี เป็น ไม่ กับ แต่ หรือ นี้ นั้น",
  ]

  private static let sets: [Language: Set<[UInt8]>] = lists.mapValues { list in
    Set(list.split(whereSeparator: \.isWhitespace).map { Array($0.utf8) })
  }

  private static let lists: [Language: String] = [
    .english: """
    i me my myself we us our ours ourselves you your yours yourself yourselves he him his
    himself she her hers herself it its itself they them their theirs themselves what
    which who whom this that these those am is are was were be been being have has had
    having do does did doing would should could ought i'm you're he's she's it's we're
    they're i've you've we've they've i'd you'd he'd she'd we'd they'd i'll you'll he'll
    she'll we'll they'll isn't aren't wasn't weren't hasn't haven't hadn't doesn't don't
    didn't won't wouldn't shan't shouldn't can't cannot couldn't mustn't let's that's
    who's what's here's there's when's where's why's how's a an the and but if or because
    as until while of at by for with about against between into through during before
    after above below to from up down in out on off over under again further then once
    here there when where why how all any both each few more most other some such no nor
    not only own same so than too very
    """,
    .german: """
    der die das dem den des ein eine einer eines einem einen kein keine keiner keines
    keinem keinen ich du er sie es wir ihr mich dich sich uns euch ihm ihn ihnen mir dir
    mein meine dein deine sein seine unser unsere euer eure ihre ihrer ihrem ihren ihres
    und oder aber denn doch sondern dass daß ob weil wenn als wie auch so zu nicht nur
    noch nun in im an am auf aus bei beim bis durch für gegen hinter mit nach ohne seit
    über um unter von vom vor während wegen zum zur zwischen bin bist ist sind seid war
    waren wird werden wurde wurden worden würde würden habe hast hat haben hatte hatten
    kann können könnte muss musste soll sollte will wollte dieser diese dieses diesem
    diesen jener jene jenes jeder jede jedes alle allem allen aller alles was welche
    welcher welches wer wo da dann hier dort sehr schon selbst man mehr viel damit
    """,
    .french: """
    le la les l un une des du de d au aux ce cet cette ces mon ma mes ton ta tes son sa
    ses notre nos votre vos leur leurs je j me m moi tu te t toi il elle on nous vous ils
    elles lui eux se s soi y en et ou où mais donc or ni car que qu qui quoi dont si comme
    à avec chez contre dans depuis entre par pendant pour sans sous sur vers ne n pas plus
    suis es est sommes êtes sont étais était étaient été être étant sera seront serait
    soit ai as a avons avez ont avais avait avaient eu ayant aura auront aurait c même
    """,
    .spanish: """
    el la los las un una unos unas lo al del de a ante con contra desde durante en entre
    hacia hasta para por según sin sobre tras y e o u ni que pero sino porque como cuando
    donde si no yo tú él ella ello nosotros nosotras vosotros ellos ellas me te se nos os
    le les mi mis tu tus su sus nuestro nuestra nuestros nuestras vuestro vuestra este
    esta estos estas esto ese esa esos esas eso aquel aquella aquellos soy eres es somos
    son era eran fue fueron sido ser será sería estoy está están estaba estar he has ha
    hemos han había habían haber hay tengo tiene tienen tenía muy más ya también todo toda
    todos todas otro otra otros algunos quien qué cual mucho poco
    """,
    .italian: """
    il lo la i gli le l un uno una del dello della dei degli delle dell al allo alla ai
    agli alle all dal dallo dalla dai dalle nel nello nella nei nelle sul sullo sulla sui
    sulle di a da in con su per tra fra e ed o ma se perché anche come dove che chi cui
    non più quale quanto quando io tu lui lei noi voi loro mi ti ci vi si ne mio mia tuo
    tua suo sua nostro nostra vostro questo questa questi queste quello quella quelli
    quelle sono sei è siamo siete era erano fu stato essere sarà ho hai ha abbiamo avete
    hanno aveva avere
    """,
    .portuguese: """
    o a os as um uma uns umas de do da dos das em no na nos nas por pelo pela pelos pelas
    ao à aos às para com sem sob sobre entre até e ou mas que se como quando onde porque
    não mais muito já também eu tu ele ela nós vós eles elas me te lhe lhes meu minha teu
    tua seu sua seus suas nosso nossa este esta estes estas isto esse essa isso aquele
    aquela aquilo sou és é somos são era eram foi foram ser será estou está estão estava
    tenho tem têm tinha hei há havia haver qual quem só
    """,
    .dutch: """
    de het een en of maar want dat die dit deze als dan toen zo ook nog al niet geen wel
    ik je jij u hij zij ze wij we jullie mij me hem haar ons hen hun mijn jouw uw zijn
    onze in op aan van voor met bij naar uit door over onder tegen tot om te na zonder er
    hier daar ben bent is was waren wordt worden werd heb hebt heeft hebben had hadden kan
    kon zal zou moet wat wie waar hoe welke alles iets niets veel meer zich zelf doch
    omdat
    """,
    .swedish: """
    en ett den det de dem dessa denna detta och eller men att som om än så när där här hur
    vad vem jag du han hon vi ni mig dig honom henne oss er sig min mitt mina din ditt
    dina sin sitt sina hans hennes vår vårt våra deras i på av för med till från vid utan
    under över mellan mot efter är var vara varit blir bli blev blivit har hade ha kan
    kunde skall skulle ska inte icke ej
    """,
    .danish: """
    en et den det de dem denne dette disse og eller men at som om end så når der her hvor
    hvad hvem jeg du han hun vi i mig dig ham hende os jer sig min mit mine din dit dine
    sin sit sine hans hendes vores deres på af for med til fra ved uden under over mellem
    mod efter er var være været bliver blive blev har havde have kan kunne skal skulle
    ikke nogle noget alle
    """,
    .norwegian: """
    en ei et den det de dem denne dette disse og eller men at som om enn så når der her
    hvor hva hvem jeg du han hun vi dere meg deg ham henne oss seg min mitt mine din ditt
    dine sin sitt sine hans hennes vår vårt våre deres i på av for med til fra ved uten
    under over mellom mot etter er var være vært blir bli ble blitt har hadde ha kan kunne
    skal skulle ikke ikkje eg eit
    """,
    .finnish: """
    ja tai mutta että jos kun kuin niin myös ei eivät en et emme ette olla olen olet on
    olemme olette ovat oli olivat ollut olisi minä sinä hän me te he minun sinun hänen
    meidän teidän heidän se sen sitä siinä siitä siihen ne niiden niitä tämä tämän tätä
    nämä tuo tuon joka jonka jota jossa jotka mikä mitä kuka koska vaikka kanssa mukaan
    """,
    .hungarian: """
    a az egy és vagy de hogy ha mert mint is nem ne sem én te ő mi ti ők ez azok ezek van
    vannak volt voltak lesz lenne meg el ki be le fel csak még már majd így úgy itt ott
    ami aki amely akkor amikor minden után alatt között szerint
    """,
    .romanian: """
    un o unei unui și sau dar că să dacă ca cum când unde care ce cine nu mai foarte eu tu
    el ea noi voi ei ele mă te se ne vă îl îi le lui lor meu mea tău ta său sa nostru în
    la de din pe cu fără pentru prin spre sub peste între până după este sunt ești suntem
    era erau fost fi va vor am ai are avem au avea acest această acel acea
    """,
    .russian: """
    и в во не что он на я с со как а то все она так его но да ты к у же вы за бы по ее её
    мне было вот от меня еще ещё нет о из ему когда даже ну ли если уже или ни быть был
    него до вас нибудь вам ведь там потом себя ничего ей они тут где есть надо ней для мы
    тебя их чем была сам чтоб без чего раз тоже себе под будет тогда кто этот того потому
    этого какой ним здесь этом один мой тем чтобы нее неё были куда зачем всех при об хотя
    над больше через эти нас про них какая много эту моя свою этой перед иногда лучше чуть
    том такой им более всегда между
    """,
    .turkish: """
    ve veya ya da de ile ama fakat ancak çünkü eğer ki mi mı mu mü bir bu şu o bunu bunun
    şunu onu onun ben sen biz siz onlar bana sana ona bize size onlara beni seni için gibi
    kadar göre daha en çok az her hep hiç ne neden nasıl niçin kim ise değil var yok olan
    olarak oldu olduğu
    """,
  ]
}
