/// The state of the time controls.
struct Player {
  var isPlaying = false
}
