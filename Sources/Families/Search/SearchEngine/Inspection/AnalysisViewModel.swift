import EngineAPI

/// The tokens after each step of an analyzer.
struct AnalysisViewModel: ViewModel {
  struct Stage: Equatable {
    var name: String
    var words: [String]
  }

  var analyzer: String
  var text: String
  var stages: [Stage] = []

  init(_ analyzer: Analyzer, _ text: String, _ meter: AnalysisMeter) throws(SearchError) {
    self.analyzer = analyzer.name
    self.text = text
    var words: [[String]] = []
    _ = try analyzer.stream(of: text, meter, stage: { words.append($0.tokens.map(\.text)) })
    let names = [analyzer.tokenizer.name] + analyzer.filters.map(\.name)
    stages = zip(names, words).map(Stage.init)
  }

  var claim: Claim? {
    Claim(
      "the last row shows the tokens that are indexed; by default, the text of a match "
        + "query is analyzed the same way",
      .rule(source: "Elasticsearch reference, Text analysis"))
  }

  func figure() -> Figure {
    let rows = stages.enumerated().map { number, stage in
      FigureTable.Row(
        [stage.name, stage.words.joined(separator: " · ")],
        role: number == stages.count - 1 ? .accent : .plain)
    }
    return .panel(
      Figure.Panel(
        title: "analyze", subject: "search:\(analyzer)", facts: [],
        body: .table(FigureTable([.init("step"), .init("tokens")], rows: rows)), claim: claim))
  }
}
