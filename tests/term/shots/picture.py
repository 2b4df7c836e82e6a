#!/usr/bin/python3
"""A terminal's screen (tmux capture-pane -e -p -N) becomes a PNG, every cell of one size.

usage: picture.py COLUMNS ROWS OUT.png < capture      (Debian: python3-pil fonts-nanum fonts-dejavu-core)

Frames, bars and big digits are drawn as shapes, so that no font's gaps are taken for the lab's.
"""
import copy
import functools
import re
import sys
import unicodedata

from PIL import Image, ImageDraw, ImageFont, ImageOps

CELL_WIDTH, CELL_HEIGHT = 12, 24
FONT_SIZES = {False: 20, True: 21}  # narrow, wide: what fills the cells
INK, PAPER = (212, 212, 212), (20, 20, 23)
FONTS = {  # (wide, bold)
    (False, False): "/usr/share/fonts/truetype/dejavu/DejaVuSansMono.ttf",
    (False, True): "/usr/share/fonts/truetype/dejavu/DejaVuSansMono-Bold.ttf",
    (True, False): "/usr/share/fonts/truetype/nanum/NanumGothicCoding.ttf",
    (True, True): "/usr/share/fonts/truetype/nanum/NanumGothicCodingBold.ttf",
}
SIXTEEN = [
    (0, 0, 0), (205, 49, 49), (13, 188, 121), (229, 229, 16),
    (36, 114, 200), (188, 63, 188), (17, 168, 205), (204, 204, 204),
    (102, 102, 102), (241, 76, 76), (35, 209, 139), (245, 245, 67),
    (59, 142, 234), (214, 112, 214), (41, 184, 219), (255, 255, 255),
]
# The sides on which a line leaves the cell's center: left, right, up, down. Capitals are heavy lines.
ARMS = dict(zip("─│┌┐└┘├┤┬┴┼╌┊", "lr ud rd ld ru lu rud lud lrd lru lrud lr ud".split()))
ARMS |= zip("━┃┏┓┗┛┣┫┳┻╋╸╺╹╻┸", "LR UD RD LD RU LU RUD LUD LRD LRU LRUD L R U D lrU".split())
ROUND_CORNERS = {"╭": (1, 1), "╮": (-1, 1), "╰": (1, -1), "╯": (-1, -1)}
# Left, top, right and bottom as shares of the cell, and the share of ink.
BLOCKS = {sign: (0, 1 - eighths / 8, 1, 1, 1) for eighths, sign in enumerate("▁▂▃▄▅▆▇█", 1)} | {
    "▀": (0, 0, 1, 0.5, 1), "▌": (0, 0, 0.5, 1, 1), "▐": (0.5, 0, 1, 1, 1),
    "▓": (0, 0, 1, 1, 0.7), "▒": (0, 0, 1, 1, 0.45), "░": (0, 0, 1, 1, 0.25),
}
OVERSAMPLING = 4


def palette(index):
    if index < 16:
        return SIXTEEN[index]
    if index >= 232:
        return (8 + 10 * (index - 232),) * 3
    cube = index - 16
    return tuple(0 if level == 0 else 55 + 40 * level
                 for level in (cube // 36, cube // 6 % 6, cube % 6))


class Pen:
    """What the last SGR sequences left."""

    def __init__(self):
        self.reset()

    def reset(self):
        self.ink, self.paper = None, None
        self.bold = self.dim = self.underline = self.reverse = False

    def take(self, numbers):
        numbers = iter(numbers)
        for number in numbers:
            if number == 0:
                self.reset()
            elif number in (1, 2, 4, 7):
                name = {1: "bold", 2: "dim", 4: "underline", 7: "reverse"}[number]
                setattr(self, name, True)
            elif number == 22:
                self.bold = self.dim = False
            elif number in (24, 27):
                setattr(self, "underline" if number == 24 else "reverse", False)
            elif number in (38, 48):
                color = self.long_color(numbers)
                setattr(self, "ink" if number == 38 else "paper", color)
            elif 30 <= number <= 37 or 90 <= number <= 97:
                self.ink = palette(number - 30 if number < 40 else number - 82)
            elif 40 <= number <= 47 or 100 <= number <= 107:
                self.paper = palette(number - 40 if number < 50 else number - 92)
            elif number in (39, 49):
                setattr(self, "ink" if number == 39 else "paper", None)

    @staticmethod
    def long_color(numbers):
        if next(numbers, 5) == 5:
            return palette(next(numbers, 7))
        return tuple(next(numbers, 0) for _ in range(3))

    def colors(self, background):
        ink, paper = self.ink or INK, self.paper or background
        if self.reverse:
            ink, paper = paper, ink
        return (blend(ink, paper, 0.55) if self.dim else ink), paper


def blend(ink, paper, share):
    return tuple(round(i * share + p * (1 - share)) for i, p in zip(ink, paper))


def cells_of(sign):
    if unicodedata.combining(sign) or unicodedata.category(sign) in ("Mn", "Me", "Cf"):
        return 0
    return 2 if unicodedata.east_asian_width(sign) in "WF" else 1


@functools.cache
def font_of(wide, bold):
    return ImageFont.truetype(FONTS[(wide, bold)], FONT_SIZES[wide])


def draw_arms(draw, sign, width, height):
    x, y = width // 2, height // 2
    for arm in ARMS[sign]:
        half = 2 * OVERSAMPLING if arm.isupper() else OVERSAMPLING * 3 // 4
        draw.rectangle({"l": (0, y - half, x + half - 1, y + half - 1),
                        "r": (x - half, y - half, width, y + half - 1),
                        "u": (x - half, 0, x + half - 1, y + half - 1),
                        "d": (x - half, y - half, x + half - 1, height)}[arm.lower()], 255)
    if sign == "╌":
        for i in range(2):
            draw.rectangle(((i + 0.6) * x, 0, (i + 1) * x - 1, height), 0)
    if sign == "┊":
        for i in range(4):
            draw.rectangle((0, (i + 0.5) * height / 4, width, (i + 1) * height / 4 - 1), 0)


def shape(sign):
    """Draws a line or a block so that it reaches the edges of its cell, as terminals do."""
    width, height = CELL_WIDTH * OVERSAMPLING, CELL_HEIGHT * OVERSAMPLING
    mask = Image.new("L", (width, height))
    draw = ImageDraw.Draw(mask)
    if sign in ARMS:
        draw_arms(draw, sign, width, height)
    elif sign in BLOCKS:
        left, top, right, bottom, ink = BLOCKS[sign]
        draw.rectangle((left * width, top * height, right * width - 1, bottom * height - 1), round(255 * ink))
    else:
        half = OVERSAMPLING * 3 // 4
        (left, right), (top, bottom) = (
            sorted((center - half * direction, center + 4 * height * direction))
            for center, direction in zip((width // 2, height // 2), ROUND_CORNERS[sign]))
        draw.rounded_rectangle((left, top, right - 1, bottom - 1), width // 2 + half, outline=255, width=2 * half)
    return mask.resize((CELL_WIDTH, CELL_HEIGHT), Image.BOX)


@functools.cache
def glyph(sign, width, bold):
    """Its mask, with a cell to spare on each side."""
    mask = Image.new("L", ((width + 2) * CELL_WIDTH, CELL_HEIGHT))
    if sign in ARMS or sign in BLOCKS or sign in ROUND_CORNERS:
        mask.paste(shape(sign), (CELL_WIDTH, 0))
        return mask
    font = font_of(width == 2, bold)
    left = (mask.width - font.getlength(sign)) / 2
    ImageDraw.Draw(mask).text((left, CELL_HEIGHT - 7 + width), sign, font=font, fill=255, anchor="ls")
    return mask


class Picture:
    def __init__(self):
        self.cells = []

    def sign(self, row, column, sign, width, pen):
        self.cells.append((column * CELL_WIDTH, row * CELL_HEIGHT, sign, width, copy.copy(pen)))

    def image(self, columns, rows):
        """tmux omits erased cells at the end of a row, so they get the first cell's background."""
        background = (self.cells[0][4].paper if self.cells else None) or PAPER
        image = Image.new("RGB", (columns * CELL_WIDTH, rows * CELL_HEIGHT), background)
        for x, y, _, width, pen in self.cells:
            image.paste(pen.colors(background)[1], (x, y, x + width * CELL_WIDTH, y + CELL_HEIGHT))
        for x, y, sign, width, pen in self.cells:
            ink = pen.colors(background)[0]
            if sign.strip():
                image.paste(ink, (x - CELL_WIDTH, y), glyph(sign, width, pen.bold))
            if pen.underline:
                image.paste(ink, (x, y + CELL_HEIGHT - 2, x + width * CELL_WIDTH, y + CELL_HEIGHT - 1))
        return ImageOps.expand(image, CELL_WIDTH, background)

    def row(self, row, text, pen):
        column = 0
        for part in re.finditer(r"\x1b\[([0-9;:]*)m|\x1b.|[\x00-\x1f]|(.)", text):
            if part.group(1) is not None:
                pen.take([int(n or 0) for n in re.split("[;:]", part.group(1))])
            elif part.group(2):
                width = cells_of(part.group(2))
                self.sign(row, column, part.group(2), width or 1, pen)
                column += width


def main():
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    columns, rows, path = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
    picture, pen = Picture(), Pen()
    capture = open(0, encoding="utf-8", errors="replace").read()
    for row, text in enumerate(capture.split("\n")[:rows]):
        picture.row(row, text, pen)
    picture.image(columns, rows).save(path)


if __name__ == "__main__":
    main()
