# The questions that this lesson answers. Search and meetings match a member's question to one entry.
# `act` may name the `###` part that shows the answer, and `option` the Fix option that a meeting then runs.
# Remove the `#` signs below, and replace the texts.
# - id: first
#   en:
#     question: "Which question does this lesson answer?"
#     conclusion: "State the fact and its cause in one sentence."
#     fix: "Name the real settings in one sentence."
#     words: "another wording, a symptom, a term"
#   ko:
#     question: "이 강의는 어떤 질문에 답하나요?"
#     conclusion: "사실과 그 원인을 한 문장으로 씁니다."
#     fix: "실제 설정 이름을 넣어 해결책을 한 문장으로 씁니다."
#     words: "다른 표현, 증상, 용어"
