import EngineAPI

/// The queue view without an argument, before there is a queue to show.
struct EmptyViewModel: ViewModel {
  var message = "There are no queues yet. Declare one:"
  var example = "queue.declare tasks durable"

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "queue", subject: "",
        body: .notes([
          FigureNote("", FigureText(message, .dim)), FigureNote("", FigureText(example, .accent)),
        ]), claim: nil, keys: [Figure.Key("d", "declare", example, isDraft: true)]))
  }
}
